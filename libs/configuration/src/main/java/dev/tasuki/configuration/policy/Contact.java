package dev.tasuki.configuration.policy;

import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.ValueForms;
import java.util.Locale;
import java.util.Optional;

/**
 * How a person is reached besides Slack.
 *
 * @param phone in E.164
 * @param language absent for that of the installation
 */
public record Contact(Optional<String> mail, Optional<String> phone, Optional<Locale> language) {
  public static final Contact NONE =
      new Contact(Optional.empty(), Optional.empty(), Optional.empty());

  static Contact read(Binder in) {
    return new Contact(
        in.value("mail", ValueForms.MAIL),
        in.value("phone", ValueForms.PHONE),
        in.yaml().word("language", ValueForms.LANGUAGES));
  }
}
