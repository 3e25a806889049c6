package dev.tasuki.diagnosis;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.rule.Verdict;
import dev.tasuki.values.message.Text;
import java.util.LinkedHashSet;
import java.util.Set;

/** A suspect with its place on the path, and what it causes. */
final class FoundCause {
  final Suspect suspect;
  final Set<Text> symptoms = new LinkedHashSet<>();

  /** Calls from the subject; -1 if nothing ties it to the subject. */
  int depth = -1;

  /** It explains why the pods of the subject fail. */
  boolean ofSubject;

  /** It lies on the way of requests that fail. */
  boolean failsRequests;

  FoundCause(Suspect suspect) {
    this.suspect = suspect;
  }

  Verdict verdict(Situation situation, Harm harm) {
    return new Verdict(situation, suspect, failsRequests && harm.seen());
  }

  boolean isRelated() {
    return depth >= 0;
  }

  /** It is on the path, and is not a mere task or schedule, which says nothing about requests. */
  boolean mayExplainAnOutage() {
    boolean ofATask =
        suspect.kind() == CauseKind.CRONJOB
            || suspect
                .workload()
                .filter(one -> one.toString().equals(suspect.object()))
                .filter(one -> one.runsOnce() && one.live().isEmpty())
                .isPresent();
    return isRelated() && (!ofATask || ofSubject);
  }

  boolean isVague() {
    return suspect.isVague();
  }

  boolean takesAWorkloadDown() {
    return isRelated()
        && suspect.workload().filter(one -> one.desired() > 0 && one.available() == 0).isPresent();
  }

  /** One object at fault in one way is one cause, however many workloads it hits. */
  static String key(Suspect suspect) {
    String object = suspect.namespace() + "/" + suspect.object();
    return suspect.kind() + " " + object + (suspect.isVague() ? "?" : "");
  }
}
