package dev.tasuki.diagnosis.rule.errors;

import static dev.tasuki.diagnosis.change.TemplateFields.COMMAND;
import static dev.tasuki.diagnosis.change.TemplateFields.SECRETS;
import static dev.tasuki.diagnosis.change.TemplateFields.anyOf;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.change.TemplateFields;
import dev.tasuki.diagnosis.change.WorkloadRelease;
import dev.tasuki.diagnosis.log.ErrorKind;
import dev.tasuki.diagnosis.path.Call;
import dev.tasuki.diagnosis.path.PodSetting;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.CallRule;
import dev.tasuki.diagnosis.rule.ConfigEdit;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiObject;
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
    if (call.caller().isEmpty()
        || !call.failsWith(ErrorKind.CREDENTIALS)
        || !situation.mayDoHarm(call.caller().get())) {
      return Optional.empty();
    }
    Workload caller = call.caller().get();
    return Optional.of(
        suspect(
            situation,
            caller,
            situation.backends(call),
            Text.of("diagnosis.rejected", call.address(), caller)));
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
      if (!edit.stale().isEmpty()) {
        return unseen(edit, caller).because(rejected);
      }
    }
    Optional<ConfigEdit> edited =
        edits.stream().filter(edit -> situation.recent(edit.at())).findFirst();
    if (edited.isPresent()) {
      ApiObject secret = edited.get().source();
      return new Suspect(CauseKind.CREDENTIALS, secret, rejected)
          .in(caller)
          .because(Phrases.changed(situation, edited.get().change()))
          .because(takenFrom(caller))
          .advise(Text.of("diagnosis.credentials-advice", secret, edited.get().workload()));
    }
    for (Workload side : sides) {
      TemplateFields fields = side.equals(caller) ? CREDENTIALS : anyOf(CREDENTIALS, COMMAND);
      Optional<WorkloadRelease> release =
          WorkloadRelease.of(situation.cluster(), side)
              .filter(one -> situation.recent(one.at()) && one.touches(fields));
      if (release.isPresent()) {
        return new Suspect(CauseKind.CREDENTIALS, side.resource(), rejected)
            .in(side)
            .blame(situation, side, release.get(), anyOf(CREDENTIALS, COMMAND));
      }
    }
    String object =
        secrets(caller).size() == 1 ? secrets(caller).getFirst() : caller.resource().id();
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

  private static List<String> secrets(Workload caller) {
    return PodSetting.sources(caller).stream().filter(id -> id.startsWith("Secret/")).toList();
  }

  private static Text takenFrom(Workload caller) {
    return secrets(caller).isEmpty()
        ? Text.EMPTY
        : Text.of("diagnosis.secret-suspect", Phrases.some(secrets(caller)));
  }
}
