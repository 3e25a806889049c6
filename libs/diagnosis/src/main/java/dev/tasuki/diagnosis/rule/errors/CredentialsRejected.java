package dev.tasuki.diagnosis.rule.errors;

import static dev.tasuki.diagnosis.change.TemplateFields.COMMAND;
import static dev.tasuki.diagnosis.change.TemplateFields.SECRETS;
import static dev.tasuki.diagnosis.change.TemplateFields.anyOf;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.change.TemplateFields;
import dev.tasuki.diagnosis.change.WorkloadRelease;
import dev.tasuki.diagnosis.log.ErrorKind;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.ErrorLine;
import dev.tasuki.diagnosis.path.PodSetting;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.CallRule;
import dev.tasuki.diagnosis.rule.ConfigEdit;
import dev.tasuki.diagnosis.rule.Onset;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Pod;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The other side rejects the caller's credentials: they are stale, were changed, or it changed its
 * own.
 */
public final class CredentialsRejected implements CallRule {
  private static final TemplateFields CREDENTIALS =
      anyOf(
          SECRETS,
          TemplateFields.variables(
              Pattern.compile("(?i)pass|token|user|auth|key|secret").asPredicate()));

  @Override
  public Optional<Suspect> check(Situation situation, Call call) {
    if (call.caller().isEmpty() || !call.failsWith(ErrorKind.CREDENTIALS)) {
      return Optional.empty();
    }
    Workload caller = call.caller().get();
    Text rejected = Text.of("diagnosis.rejected", call.address(), caller);
    return Optional.of(suspect(situation, caller, situation.backends(call), rejected));
  }

  /** Whether a release has changed the login that its pods send. */
  public static boolean mayFollowFrom(WorkloadRelease release) {
    return release.touches(anyOf(CREDENTIALS, COMMAND, TemplateFields.SERVICE_ACCOUNT));
  }

  /**
   * Many clients log only that they fail, or nothing. The server's log names the address of the pod
   * that it rejects.
   */
  public static Optional<Suspect> byAServer(Situation situation, Workload client) {
    if (situation.traffic().failing(client).isEmpty()
        && situation.failing(client).isEmpty()
        && situation.errors(client).stream().noneMatch(error -> error.lasts(situation.now()))) {
      return Optional.empty();
    }
    for (Workload server : situation.examined()) {
      if (server.equals(client) || situation.services().of(server).isEmpty()) {
        continue;
      }
      List<ErrorLine> rejections =
          situation.errors(server).stream()
              .filter(error -> error.kind() == ErrorKind.CREDENTIALS)
              .filter(error -> error.event().goesOn(situation.now()) && namesAPodOf(client, error))
              .toList();
      if (ErrorLine.count(rejections) >= ErrorLine.TELLING) {
        Text rejected = Text.of("diagnosis.rejected", server, client);
        Suspect suspect = suspect(situation, client, List.of(server), rejected);
        return Optional.of(suspect.because(server, rejections.getLast()));
      }
    }
    return Optional.empty();
  }

  private static boolean namesAPodOf(Workload client, ErrorLine error) {
    List<String> numbers = List.of(error.text().split("\\.?[^0-9.]+|\\.$", -1));
    return client.live().stream()
        .map(pod -> pod.resource().text("/status/podIP"))
        .anyMatch(address -> !address.isEmpty() && numbers.contains(address));
  }

  /** If only the pods that have read an edit are rejected, a restart would break the others too. */
  private static boolean failsWithTheNewValue(
      Situation situation, Workload caller, ConfigEdit edit) {
    List<Pod> rejected =
        situation.errors(caller).stream()
            .filter(error -> error.kind() == ErrorKind.CREDENTIALS)
            .map(ErrorLine::pod)
            .toList();
    return edit.workload().equals(caller)
        && !rejected.isEmpty()
        && edit.stale().stream().noneMatch(rejected::contains);
  }

  /** Finds which side has changed. */
  public static Suspect suspect(
      Situation situation, Workload caller, List<Workload> backends, Text rejected) {
    List<Workload> sides = Stream.concat(Stream.of(caller), backends.stream()).toList();
    List<ConfigEdit> edits =
        sides.stream()
            .flatMap(one -> ConfigEdit.of(situation, one))
            .filter(edit -> edit.source().is("Secret"))
            .toList();
    for (ConfigEdit edit : edits) {
      if (!edit.stale().isEmpty() && !failsWithTheNewValue(situation, caller, edit)) {
        return unseen(edit, caller).because(rejected);
      }
    }
    Optional<ConfigEdit> edited =
        edits.stream().filter(edit -> situation.recent(edit.at())).findFirst();
    if (edited.isPresent()) {
      ApiObject secret = edited.get().source();
      return new Suspect(CauseKind.CREDENTIALS, secret, rejected)
          .in(caller)
          .because(edited.get().text())
          .because(takenFrom(caller))
          .advise(Text.of("diagnosis.credentials-advice", secret, edited.get().workload()));
    }
    for (Workload side : sides) {
      TemplateFields fields = side.equals(caller) ? CREDENTIALS : anyOf(CREDENTIALS, COMMAND);
      Optional<WorkloadRelease> release = situation.recentRelease(side, fields);
      if (release.isPresent()) {
        return new Suspect(CauseKind.CREDENTIALS, side.resource(), rejected)
            .in(side)
            .blame(situation, side, release.get(), anyOf(CREDENTIALS, COMMAND));
      }
    }
    // A server keeps its users and their rights in any kind of setting.
    Optional<Onset> began = new NewErrors(situation).ofErrors(caller);
    List<Workload> servers =
        began.stream()
            .flatMap(onset -> onset.way().stream())
            .filter(one -> !one.equals(caller))
            .toList();
    Optional<Suspect> ofTheServer = began.flatMap(onset -> onset.blameAmong(servers));
    if (ofTheServer.isPresent()) {
      return ofTheServer.get();
    }
    List<String> secrets = PodSetting.secrets(caller);
    String object = secrets.size() == 1 ? secrets.getFirst() : caller.resource().id();
    return new Suspect(CauseKind.CREDENTIALS, caller.namespace(), object, rejected)
        .in(caller)
        .because(takenFrom(caller))
        .advise(Text.of("diagnosis.credentials-advice", object, caller));
  }

  /** A database reads its password from the environment only when it creates its files. */
  private static Suspect unseen(ConfigEdit edit, Workload caller) {
    boolean keepsItsOwn =
        !edit.workload().equals(caller) && edit.workload().resource().is("StatefulSet");
    return keepsItsOwn
        ? edit.staleSuspect().advise(Text.of("diagnosis.server-password-advice", edit.workload()))
        : edit.staleSuspect();
  }

  private static Text takenFrom(Workload caller) {
    List<String> secrets = PodSetting.secrets(caller);
    return secrets.isEmpty()
        ? Text.EMPTY
        : Text.of("diagnosis.secret-suspect", Phrases.some(secrets));
  }
}
