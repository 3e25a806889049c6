package dev.tasuki.configuration.policy;

import dev.tasuki.configuration.Binder;
import dev.tasuki.configuration.CrossReferences.Kind;
import dev.tasuki.configuration.ValueForm;
import dev.tasuki.configuration.ValueForms;
import dev.tasuki.configuration.alert.Integration;
import dev.tasuki.configuration.alert.IntegrationsReader;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.SortedMap;

/** Reads {@code slack} and {@code alerts}: where users and alerts come in. */
public final class ChannelsReader {
  private static final ValueForm<String> CHANNEL =
      ValueForm.matching(
          "[CGD][A-Z0-9]{2,20}", Text.of("noun.channel"), Text.of("write.id", "C0123ABCD"));
  private static final ValueForm<String> TEAM =
      ValueForm.matching(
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
            : secrets(in, "signing-secrets"),
        in.value("app-token", ValueForms.secret("app-token")),
        SlackRouting.read(in, CHANNEL));
  }

  public static SortedMap<String, Integration> alerts(Binder root) {
    root.declare("alerts", Kind.INTEGRATION);
    return root.named(
        "alerts",
        Text.of("noun.integration"),
        name -> Text.of("subject.integration", name),
        IntegrationsReader::integration);
  }

  public static List<SecretReference> secrets(Binder in, String key) {
    in.refuseEmpty(key, Text.of("value.empty", key), Text.of("secret.list.hint", "[env:NAME]"));
    return in.requiredValues(key, ValueForms.secret(key));
  }
}
