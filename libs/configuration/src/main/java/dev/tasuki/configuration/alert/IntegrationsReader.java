package dev.tasuki.configuration.alert;

import dev.tasuki.configuration.alert.AlertSettings.Hmac;
import dev.tasuki.configuration.alert.AlertSettings.SqsQueue;
import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.Binder.ValueForm;
import dev.tasuki.configuration.binding.CrossReferences.Kind;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads {@code alerts}. A key that means nothing for a source is not asked for, and so refused. */
public final class IntegrationsReader {
  private static final ValueForm<String> HEADER =
      ValueForms.matching(
          "[A-Za-z][-A-Za-z0-9_]{0,99}",
          Text.of("noun.http-header"),
          Text.of("integration.header.hint"));
  private static final ValueForm<String> TOPIC =
      ValueForms.matching(
          "arn:aws(?:-cn|-us-gov)?:sns:[a-z]{2}(?:-[a-z]+)+-\\d:\\d{12}:[-\\w]{1,256}(?:\\.fifo)?",
          Text.of("noun.sns-topic"), Text.of("integration.topic.hint"));
  private static final ValueForm<String> SERVICE =
      ValueForms.matching(
          "[-a-z0-9]+/[-a-z0-9]+:[0-9]{1,5}(/[-\\w]+)*",
          Text.of("noun.service-with-port"),
          Text.of("write.example", "monitoring/alertmanager:9093"));
  private static final List<String> CARRIERS = List.of("sns", "sqs");
  private static final List<String> MAPPED =
      List.of(
          "each",
          "name",
          "id",
          "episode",
          "since",
          "status",
          "severity",
          "summary",
          "link",
          "account",
          "region",
          "cluster");
  private static final HmacForm PLAIN =
      new HmacForm("", "sha256", "hex", "", HmacForm.BODY, "", "");

  private IntegrationsReader() {}

  public static Integration integration(String name, Binder in) {
    in.yaml().require("source");
    List<String> targets =
        in.requiredValues(
            "targets", ValueForms.declared(Kind.TARGET), Text.of("name.no-targets.hint"));
    String source = word(in, "source", AlertSettings.SOURCES).orElse("");
    AlertSettings settings = settings(source, in);
    boolean signedOnly = source.equals("sns") || (settings.hmac().isPresent() && !in.has("tokens"));
    return new Integration(
        name,
        source,
        signedOnly ? List.of() : ValueForms.secrets(in, "tokens"),
        targets,
        word(in, "start", List.of("diagnose", "execute")).orElse("diagnose"),
        settings);
  }

  private static AlertSettings settings(String source, Binder in) {
    boolean sns = source.equals("sns");
    boolean carrier = CARRIERS.contains(source);
    Optional<String> content =
        carrier
            ? word(
                in,
                "content",
                AlertSettings.SOURCES.stream().filter(one -> !CARRIERS.contains(one)).toList())
            : Optional.empty();
    String reader = content.orElse(source);
    if (sns) {
      in.refuseEmpty(
          "topics", Text.of("value.empty", "topics"), Text.of("integration.topics.hint"));
    }
    return new AlertSettings(
        carrier ? Optional.empty() : in.value("token-header", HEADER),
        carrier ? Optional.empty() : hmac(source, in),
        sns ? in.requiredValues("topics", TOPIC) : List.of(),
        sns && in.yaml().bool("allow-sha1").orElse(false),
        sns ? in.value("endpoint", ValueForms::baseUrl) : Optional.empty(),
        source.equals("sqs") ? Optional.of(queue(in)) : Optional.empty(),
        content,
        reader.equals("generic")
            ? in.optional("mapping", IntegrationsReader::mapping).orElseGet(TreeMap::new)
            : new TreeMap<>(),
        reader.equals("generic") || reader.equals("falco") ? window(in) : Optional.empty(),
        in.yaml().whole("critical-reserve", 0, 100).orElse(0L).intValue(),
        in.optional("heartbeat", IntegrationsReader::heartbeat),
        source.equals("alertmanager") ? poll(in) : Optional.empty(),
        (reader.equals("alertmanager") || reader.equals("grafana")) && in.has("replica-labels")
            ? new ReplicaLabels(in.texts("replica-labels"))
            : ReplicaLabels.USUAL);
  }

  private static Optional<AlertSettings.Poll> poll(Binder in) {
    if (in.has("poll")) {
      in.yaml().require("tokens");
    }
    return in.optional(
        "poll",
        poll ->
            new AlertSettings.Poll(
                poll.required("cluster", ValueForms.declared(Kind.CLUSTER)).orElse(""),
                poll.value("service", SERVICE),
                pollUrl(poll),
                StormsReader.duration(poll, "every", Duration.ofSeconds(1))
                    .orElse(Duration.ofSeconds(15)),
                poll.value("starter", ValueForms::baseUrl)));
  }

  private static Optional<String> pollUrl(Binder poll) {
    Optional<String> url = poll.value("url", ValueForms::baseUrl);
    if (url.isPresent() && poll.has("service")) {
      poll.refuse("url", Text.of("integration.poll-twice"), Text.of("integration.poll-twice.hint"));
    } else if (url.filter(one -> one.matches(".*([?#].*|/api/v[12](/alerts)?)")).isPresent()) {
      poll.refuse(
          "url",
          Text.of("integration.poll-url"),
          Text.of("write.example", "http://alertmanager.monitoring.svc:9093"));
    }
    return url;
  }

  private static AlertSettings.Heartbeat heartbeat(Binder in) {
    return new AlertSettings.Heartbeat(
        in.yaml().text("alert").orElse("Watchdog"),
        StormsReader.duration(in, "within", Duration.ofSeconds(1)).orElse(Duration.ofMinutes(15)),
        in.value("ping", ValueForms.secret("ping")));
  }

  private static Optional<Duration> window(Binder in) {
    Optional<Duration> window = in.yaml().duration("window");
    if (window
        .filter(time -> time.toSeconds() < 1 || time.compareTo(Duration.ofDays(1)) > 0)
        .isPresent()) {
      in.refuse(
          "window",
          Text.of("integration.window-out-of-bounds"),
          Text.of("integration.window-out-of-bounds.hint"));
    }
    return window;
  }

  private static SqsQueue queue(Binder in) {
    return new SqsQueue(
        in.required("queue", ValueForms::url).orElse(""),
        in.required("account", ValueForms.declared(Kind.ACCOUNT)).orElse(""),
        in.value("starter", ValueForms::baseUrl));
  }

  private static Optional<Hmac> hmac(String source, Binder in) {
    if (!in.has("signing-secrets") && !in.has("signature")) {
      return Optional.empty();
    }
    return Optional.of(
        new Hmac(
            in.section("signature", form -> form(source, form)),
            ValueForms.secrets(in, "signing-secrets")));
  }

  private static HmacForm form(String source, Binder in) {
    HmacForm preset =
        HmacForm.PRESETS.getOrDefault(
            word(in, "preset", HmacForm.PRESETS.keySet()).orElse(source), PLAIN);
    HmacForm form =
        new HmacForm(
            (preset.equals(PLAIN) ? in.required("header", HEADER) : in.value("header", HEADER))
                .orElse(preset.header()),
            word(in, "algorithm", List.of("sha1", "sha256", "sha512")).orElse(preset.algorithm()),
            word(in, "encoding", List.of("hex", "base64")).orElse(preset.encoding()),
            in.yaml().text("prefix").orElse(preset.prefix()),
            in.yaml().text("signed").orElse(preset.signed()),
            in.value("timestamp-header", HEADER).orElse(preset.timestampHeader()),
            in.value("id-header", HEADER).orElse(preset.idHeader()));
    if (!form.signed().contains(HmacForm.BODY)
        || form.signed().contains(HmacForm.TIMESTAMP) == form.timestampHeader().isEmpty()
        || form.signed().contains(HmacForm.ID) == form.idHeader().isEmpty()) {
      in.refuse(
          in.yaml().place(),
          Text.of("integration.signed-text-unfit", form.signed()),
          Text.of("integration.signed-text-unfit.hint"));
    }
    return form;
  }

  private static SortedMap<String, String> mapping(Binder in) {
    in.yaml().require("name");
    in.yaml().require("id");
    SortedMap<String, String> mapping = new TreeMap<>();
    MAPPED.forEach(key -> in.yaml().text(key).ifPresent(text -> mapping.put(key, text)));
    in.yaml()
        .mapping("labels")
        .ifPresent(labels ->
            labels
                .unread()
                .forEach(label ->
                    labels
                        .text(label.name())
                        .ifPresent(text -> mapping.put("labels." + label.name(), text))));
    return mapping;
  }

  private static Optional<String> word(Binder in, String key, Collection<String> words) {
    SortedMap<String, String> known = new TreeMap<>();
    words.forEach(word -> known.put(word, word));
    return in.yaml().word(key, known);
  }

  public static SortedMap<String, Integration> alerts(Binder root) {
    root.declare("alerts", Kind.INTEGRATION);
    return root.named(
        "alerts",
        Text.of("noun.integration"),
        name -> Text.of("subject.integration", name),
        IntegrationsReader::integration);
  }
}
