package dev.tasuki.runs.view.parts;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/**
 * A member who may not decide an approval request, because it may rest on what they did.
 *
 * @param form the path of the form that they answered; otherwise empty
 */
public record ExcludedApprover(String person, Why why, String form) {
  /** They started the run, answered one of its forms, or changed an input. */
  public enum Why {
    REQUESTER,
    FORM,
    INPUT;

    @JsonValue
    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
