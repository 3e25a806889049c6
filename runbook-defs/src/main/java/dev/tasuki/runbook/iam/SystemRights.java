package dev.tasuki.runbook.iam;

import com.google.common.base.Splitter;
import dev.tasuki.catalogue.aws.operation.AwsServices;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.systems.NamedSystem;
import dev.tasuki.configuration.systems.SystemKind;
import dev.tasuki.configuration.targets.Account;
import dev.tasuki.configuration.targets.Wildcards;
import dev.tasuki.runbook.iam.AccountCalls.WrittenCall;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What calls need of the systems and secrets that {@code tasuki.yml} keeps in one account. */
record SystemRights(
    TasukiConfiguration configuration,
    Account account,
    IdentityRights read,
    IdentityRights change) {
  private static final String SECRET = "secret:aws-secretsmanager/";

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

  private static final Map<String, SystemUse> USES =
      Map.of(
          "mail.send",
          MAIL,
          "phone.call",
          new SystemUse(
              SystemKind.CONNECT,
              "connect",
              "DescribeContact GetContactAttributes",
              "StartOutboundVoiceContact"),
          "prometheus.query",
          new SystemUse(SystemKind.PROMETHEUS, "aps", "QueryMetrics", ""),
          "alert.state",
          ALERTS,
          "alertmanager.query",
          ALERTS,
          "alertmanager.silence",
          SILENCES,
          "alertmanager.unsilence",
          SILENCES,
          "codepipeline.execution",
          new SystemUse(
              SystemKind.CODEPIPELINE,
              "codepipeline",
              "GetPipeline GetPipelineExecution GetPipelineState",
              "StartPipelineExecution RetryStageExecution"));

  void add(WrittenCall call, String runbook) {
    secrets(call).forEach(reference -> secret(reference, runbook));
    SystemUse use = USES.get(call.facts().action());
    if (use == null) {
      return;
    }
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
        Splitter words = Splitter.on(' ').omitEmptyStrings();
        words
            .split(use.reads())
            .forEach(action -> read.allow(use.prefix() + ":" + action, arns, runbook));
        words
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
    boolean probe = call.facts().action().endsWith(".probe");
    Stream<String> allowed =
        probe
            ? configuration.probes().allow().stream()
                .filter(
                    hosts ->
                        hosts.account().isEmpty()
                            ? call.here()
                            : hosts.account().equals(account.name()))
                .flatMap(hosts -> hosts.secrets().stream())
            : account.limits().secrets().stream().filter(_ -> call.here());
    List<String> named =
        RequestText.in(call.inputs()).stream()
            .filter(
                text ->
                    probe
                        || text.value().startsWith(SECRET)
                        || text.toString().matches(".*(secret|password|token|credential|value).*"))
            .map(RequestText::value)
            .toList();
    return allowed.filter(
        reference ->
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
