package dev.tasuki.activities.outbound;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/**
 * The answer of an API whose shape Tasuki does not know, as it came.
 *
 * @param json empty if the text is none, or was cut
 * @param cut whether the body was longer than the text
 * @param secrets to be removed from whatever is kept of it
 */
public record RawAnswer(
    int status, String text, Optional<JsonNode> json, boolean cut, KnownSecrets secrets) {
  public boolean notFound() {
    return status == 404 || status == 410;
  }
}
