package dev.tasuki.configuration.policy;

import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.Binder.ValueForm;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.values.message.Text;
import java.util.List;

/** Reads {@code slack}: the workspace, its channels and the secrets of the app. */
public final class ChannelsReader {
  private static final ValueForm<String> CHANNEL =
      ValueForms.matching(
          "[CGD][A-Z0-9]{2,20}", Text.of("noun.channel"), Text.of("write.id", "C0123ABCD"));
  private static final ValueForm<String> TEAM =
      ValueForms.matching(
          "[TE][A-Z0-9]{2,20}", Text.of("noun.workspace"), Text.of("write.id", "T0123ABCD"));

  private ChannelsReader() {}

  public static SlackConfiguration slack(Binder in) {
    return new SlackConfiguration(
        in.value("api", ValueForms::baseUrl).orElse("https://slack.com/api") + "/",
        in.required("channel", CHANNEL).orElse(""),
        in.required("team", TEAM).orElse(""),
        in.required("bot-token", ValueForms.secret("bot-token")).orElse(new SecretReference("")),
        in.has("app-token") && !in.has("signing-secrets")
            ? List.of()
            : ValueForms.secrets(in, "signing-secrets"),
        in.value("app-token", ValueForms.secret("app-token")),
        SlackRouting.read(in, CHANNEL));
  }
}
