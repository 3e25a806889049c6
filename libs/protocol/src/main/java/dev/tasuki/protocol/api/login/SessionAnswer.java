package dev.tasuki.protocol.api.login;

import java.time.Instant;

/** {@code POST /api/v1/sessions}: a bearer token that is refused from {@code expires} on. */
public record SessionAnswer(String token, String person, Instant expires) {
  /** How the token of a session begins. */
  public static final String PREFIX = "tss_";

  @Override
  public String toString() {
    return "SessionAnswer[" + person + "]";
  }
}
