package dev.tasuki.configuration.policy;

import dev.tasuki.configuration.Binder;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.ValueForm;
import dev.tasuki.values.message.Text;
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

  /** A bare address. It has none of the characters by which a relay would pass a mail on. */
  public static final String MAIL_ADDRESS =
      "[-A-Za-z0-9_+'=][-A-Za-z0-9_+'=.]{0,63}@[A-Za-z0-9][-A-Za-z0-9.]{0,180}";

  public static final ValueForm<String> MAIL =
      ValueForm.matching(
          MAIL_ADDRESS, Text.of("noun.mail-address"), Text.of("write.example", "aiko@example.com"));
  public static final ValueForm<String> PHONE =
      ValueForm.matching(
          "\\+[1-9][0-9]{6,14}",
          Text.of("noun.phone-number"),
          Text.of("write.quoted-example", "+819012345678"));

  static Contact read(Binder in) {
    return new Contact(
        in.value("mail", MAIL),
        in.value("phone", PHONE),
        in.yaml().word("language", ConfigurationReader.LANGUAGES));
  }
}
