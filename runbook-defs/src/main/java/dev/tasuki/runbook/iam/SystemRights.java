package dev.tasuki.runbook.iam;

import com.google.common.base.Splitter;
import dev.tasuki.catalogue.aws.operation.AwsServices;
import dev.tasuki.catalogue.http.HttpRequest;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.systems.NamedSystem;
import dev.tasuki.configuration.systems.SystemKind;
import dev.tasuki.configuration.targets.Account;
import dev.tasuki.configuration.targets.Ring;
import dev.tasuki.configuration.targets.Wildcards;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What calls need of the systems and secrets that {@code tasuki.yml} keeps in one account. */
public record SystemRights(
    TasukiConfiguration configuration,
    Account account,
    IdentityRights read,
    IdentityRights change) {
  private static final String SECRET = "secret:aws-secretsmanager/";
  private static final Splitter WORDS = Splitter.on(' ').omitEmptyStrings();

  /** Names of actions, with spaces between. */
  private record SystemUse(SystemKind kind, String prefix, String reads, String changes) {}

  private static final SystemUse MAIL =
      new SystemUse(SystemKind.SES, "ses", "", "SendEmail SendRawEmail");
  private static final SystemUse ALERTS =
      new SystemUse(
          SystemKind.ALERTMANAGER, "aps", "ListAlertManagerAlerts ListAlertManagerSilences", "");

  /** Managed Prometheus is always signed for by the identity that reads. */
  private static final SystemUse SILENCES =
      new SystemUse(
          SystemKind.ALERTMANAGER,
          "aps",
          ALERTS.reads()
              + " GetAlertManagerSilence PutAlertManagerSilences DeleteAlertManagerSilence",
          "");

  private static final SystemUse METRICS =
      new SystemUse(SystemKind.PROMETHEUS, "aps", "QueryMetrics", "");
  private static final SystemUse RULES =
      new SystemUse(SystemKind.PROMETHEUS, "aps", "QueryMetrics ListRules", "");
  private static final SystemUse SILENCE_LIST =
      new SystemUse(SystemKind.ALERTMANAGER, "aps", "ListAlertManagerSilences", "");
  private static final SystemUse PHONE =
      new SystemUse(
          SystemKind.CONNECT,
          "connect",
          "DescribeContact GetContactAttributes",
          "StartOutboundVoiceContact");
  private static final SystemUse PIPELINE =
      new SystemUse(
          SystemKind.CODEPIPELINE,
          "codepipeline",
          "GetPipeline GetPipelineExecution GetPipelineState",
          "StartPipelineExecution RetryStageExecution");

  private static final Map<String, SystemUse> USES =
      Map.ofEntries(
          Map.entry("mail.send", MAIL),
          Map.entry("phone.call", PHONE),
          Map.entry("prometheus.query", METRICS),
          Map.entry("kubernetes.diagnose", METRICS),
          Map.entry("kubernetes.recovery", RULES),
          Map.entry("alert.state", ALERTS),
          Map.entry("alertmanager.query", ALERTS),
          Map.entry("alertmanager.silences", SILENCE_LIST),
          Map.entry("alertmanager.silence", SILENCES),
          Map.entry("alertmanager.unsilence", SILENCES),
          Map.entry("codepipeline.execution", PIPELINE));

  /** The IAM actions, without their prefix, that an action is granted on its system. */
  public static List<String> operationsOf(String action) {
    SystemUse use = USES.get(action);
    return use == null ? List.of() : WORDS.splitToList(use.reads() + " " + use.changes());
  }

  void add(WrittenCall call, String runbook) {
    secrets(call).forEach(reference -> secret(reference, runbook));
    SystemUse use = USES.get(call.facts().action());
    if (use != null) {
      allow(use, runbook);
    }
    if (call.facts().action().equals(HttpRequest.NAME)) {
      addSigned(call.facts().constants(), runbook);
    }
  }

  private void addSigned(Map<String, String> step, String runbook) {
    for (NamedSystem system : configuration.systems().of(SystemKind.HTTP)) {
      if (system.setting("account").equals(Optional.of(account.name()))) {
        system.requests().stream()
            .filter(request ->
                request.is(
                    step.getOrDefault("system", ""),
                    step.getOrDefault("method", ""),
                    step.getOrDefault("path", "")))
            .forEach(request ->
                new SignedRequestRights(account, system, request).addTo(read, change, runbook));
      }
    }
  }

  /** Adds what the doctor and rings need, whichever runbooks are loaded. */
  void addOutsideRunbooks() {
    allow(RULES, LeastRights.DOCTOR);
    allow(SILENCE_LIST, LeastRights.DOCTOR);
    configuration.rings().values().stream()
        .filter(Ring::watch)
        .forEach(ring -> allow(ALERTS, "ring " + ring.name()));
  }

  private void allow(SystemUse use, String runbook) {
    for (NamedSystem system : configuration.systems().of(use.kind())) {
      if (system.setting("account").equals(Optional.of(account.name()))) {
        String service =
            "arn:%s:%s:%s:%s:"
                .formatted(
                    account.partition(),
                    use.prefix(),
                    system.setting("region").orElse("*"),
                    account.id());
        List<String> arns = resources(system).map(service::concat).toList();
        WORDS
            .split(use.reads())
            .forEach(action -> read.allow(use.prefix() + ":" + action, arns, runbook));
        WORDS
            .split(use.changes())
            .forEach(action -> change.allow(use.prefix() + ":" + action, arns, runbook));
      }
    }
  }

  private static Stream<String> resources(NamedSystem system) {
    return switch (system.kind()) {
      case SES -> Stream.of("identity/*", "configuration-set/*");
      case CONNECT -> Stream.of("instance/" + system.required("instance") + "/*");
      case CODEPIPELINE ->
          system.namesIn("projects").stream()
              .map(name -> system.required("projects." + name))
              .flatMap(pipeline -> Stream.of(pipeline, pipeline + "/*"));
      default ->
          Stream.of(
              "workspace/"
                  + Pattern.compile("(?<=/)ws-[\\w-]+")
                      .matcher(system.required("url"))
                      .results()
                      .map(MatchResult::group)
                      .findFirst()
                      .orElse("*"));
    };
  }

  /** The secrets that {@code tasuki.yml} allows and that the call's inputs may refer to. */
  private Stream<String> secrets(WrittenCall call) {
    boolean probe = !call.facts().own() && call.facts().action().endsWith(".probe");
    Stream<String> allowed =
        probe
            ? configuration.probes().allow().stream()
                .filter(hosts ->
                    hosts.account().isEmpty()
                        ? call.here()
                        : hosts.account().equals(account.name()))
                .flatMap(hosts -> hosts.secrets().stream())
            : account.limits().secrets().stream().filter(_ -> call.here());
    List<String> named =
        RequestText.in(call.inputs()).stream()
            .filter(text ->
                probe
                    || text.value().startsWith(SECRET)
                    || text.toString().matches(".*(secret|password|token|credential|value).*"))
            .map(RequestText::value)
            .toList();
    return allowed.filter(reference ->
        reference.startsWith(SECRET)
            && named.stream().anyMatch(pattern -> Wildcards.fits(pattern, reference)));
  }

  private void secret(String reference, String runbook) {
    String action = "secretsmanager:GetSecretValue";
    List<RequestText> named =
        RequestText.in(Map.of("secretId", reference.substring(SECRET.length())));
    read.allow(
        action,
        new ResourceArns(account.partition(), "*", account.id())
            .of(AwsServices.iamAction(action).orElseThrow(), named),
        runbook);
    read.allowByService("kms:Decrypt");
  }
}
