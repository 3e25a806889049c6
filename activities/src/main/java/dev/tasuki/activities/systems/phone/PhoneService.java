package dev.tasuki.activities.systems.phone;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.catalogue.systems.CallPhone;
import java.util.Optional;

/** Places phone calls and reports their outcomes. */
interface PhoneService {
  /**
   * Fences, and places one call.
   *
   * @param message has no character of XML or of a template
   * @param language such as {@code ja-JP}
   * @return the id of the call
   */
  String place(String number, String message, String language, Attempt attempt);

  /** Empty while the call goes on. */
  Optional<CallPhone.Output> end(String id, Attempt attempt);
}
