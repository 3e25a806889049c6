package dev.tasuki.diagnosis;

import dev.tasuki.catalogue.kubernetes.diagnosis.CauseKind;
import dev.tasuki.catalogue.kubernetes.diagnosis.Change;
import dev.tasuki.catalogue.kubernetes.diagnosis.Unread;
import dev.tasuki.diagnosis.change.Difference;
import dev.tasuki.diagnosis.path.Situation;
import dev.tasuki.diagnosis.rule.Phrases;
import dev.tasuki.diagnosis.rule.Suspect;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Read;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Words the two paragraphs of a diagnosis.
 *
 * @param causes those that are told in full
 * @param more the objects of those that are only named
 * @param services those on the path
 */
record FindingParagraphs(
    Situation situation,
    CauseContext context,
    Harm harm,
    List<FoundCause> causes,
    List<String> more,
    List<Leads.Seen> leads,
    List<ApiObject> services) {
  Text finding() {
    List<Text> parts = new ArrayList<>();
    String of = situation.cluster().snapshot().asked().of();
    if (!situation.subject().exists()) {
      String gone = of.isEmpty() ? "Namespace/" + situation.namespace() : of;
      parts.add(Text.of("diagnosis.gone", gone, situation.namespace()));
    }
    if (harm.ofRequests()) {
      parts.add(harm.text());
    }
    for (FoundCause cause : causes) {
      parts.add(told(cause, cause.equals(causes.getFirst())));
    }
    if (!more.isEmpty()) {
      parts.add(Text.of("diagnosis.more-causes", more.size(), Phrases.some(more)));
    }
    if (!causes.isEmpty()) {
      Neighbours.beside(situation, causes).ifPresent(lead -> parts.add(lead.text()));
    }
    if (causes.isEmpty() && (situation.subject().exists() || !situation.path().isEmpty())) {
      parts.add(
          leads.isEmpty() && !harm.seen()
              ? Text.of("diagnosis.nothing", situation.namespace())
              : Text.of("diagnosis.no-rule", situation.namespace()));
      leads.stream().limit(2).forEach(lead -> parts.add(Text.of("diagnosis.lead", lead.text())));
      situation.subject().workload().map(Phrases::available).ifPresent(parts::add);
      parts.add(Harm.starting(situation));
      parts.add(checked());
    }
    parts.add(unread());
    return joined(parts);
  }

  /** The first cause in full, the others briefly. */
  private Text told(FoundCause cause, boolean first) {
    Suspect suspect = cause.suspect;
    String namespace =
        suspect.namespace().isEmpty()
            ? suspect.workload().map(Workload::namespace).orElse(situation.namespace())
            : suspect.namespace();
    List<Text> parts = new ArrayList<>();
    parts.add(
        cause.depth < 0
            ? Text.of("diagnosis.elsewhere", namespace)
            : first ? Text.of("diagnosis.in", namespace) : Text.of("diagnosis.also", namespace));
    parts.add(suspect.summary());
    context.revert(suspect).ifPresent(parts::add);
    // The commit comes last, because evidence may continue the sentence before it.
    Text commit = context.origin(suspect).commit();
    suspect.evidence().stream()
        .filter(one -> !one.equals(harm.text()))
        .limit((first ? 4 : 2) - (commit.isEmpty() ? 0 : 1))
        .forEach(parts::add);
    parts.add(commit);
    if (first) {
      parts.add(cause.verdict(situation, harm).basis());
      cause.symptoms.stream()
          .filter(symptom -> !suspect.evidence().contains(symptom))
          .filter(symptom -> !harm.text().english().contains(symptom.english()))
          .limit(commit.isEmpty() ? 2 : 1)
          .forEach(parts::add);
      parts.add(suspect.kind() == CauseKind.CRASH ? rivals(suspect) : Text.EMPTY);
    }
    // Another workload's pods are not for this alert to replace.
    if (cause.depth >= 0 || suspect.workload().isEmpty()) {
      parts.add(context.fix(suspect));
    }
    return joined(parts);
  }

  Text details(List<Change> changes) {
    List<Text> parts = new ArrayList<>();
    causes.stream().limit(1).forEach(cause -> parts.add(rivals(cause.suspect)));
    if (!changes.isEmpty()) {
      List<Text> listed = ShortList.ofTexts(changes.stream().map(this::change).toList(), 5);
      parts.add(Text.of("diagnosis.changes", Text.join("; ", listed)));
    }
    changes.stream().flatMap(change -> inHelm(change).stream()).limit(1).forEach(parts::add);
    parts.add(checked());
    parts.add(unread());
    return joined(parts);
  }

  /** Says where the earlier value is, if only Helm has it. */
  private Optional<Text> inHelm(Change change) {
    return situation
        .cluster()
        .find(change.namespace(), change.object())
        .map(object -> object.json().path(ApiObject.MANAGED_BY))
        .filter(by -> by.path("tool").asText().equals("helm"))
        .filter(_ -> !change.field().isEmpty() && change.before().equals(change.after()))
        .map(by -> by.path("name").asText())
        .map(name -> Text.of("diagnosis.helm-unread", change.object(), name, change.namespace()));
  }

  private Text change(Change change) {
    return Text.of(
        "diagnosis.change",
        change.object(),
        what(change),
        situation.age(change.at()),
        change.by().isEmpty() ? "?" : change.by());
  }

  private static Text what(Change change) {
    if (change.field().isEmpty()) {
      return Text.of("diagnosis.change-created");
    }
    if (change.isOfUnknownFields()) {
      return Text.of("diagnosis.change-written");
    }
    return change.before().equals(change.after())
        ? Text.literal(change.field())
        : new Difference(change.field(), change.before(), change.after()).text();
  }

  private static Text rivals(Suspect suspect) {
    return suspect.rivals().isEmpty()
        ? Text.EMPTY
        : Text.of("diagnosis.ruled-out", Text.join("; ", suspect.rivals()));
  }

  private Text checked() {
    return Text.of(
        "diagnosis.checked",
        situation.examined().size(),
        services.size(),
        situation.cluster().snapshot().logs().size());
  }

  private Text unread() {
    List<Text> unread =
        Stream.concat(
                situation.cluster().snapshot().unread().stream(),
                situation.cluster().snapshot().unchecked().stream().filter(Read.Metrics::isOf))
            .map(one -> Text.join(" ", one.what(), why(one.why())))
            .toList();
    return unread.isEmpty()
        ? Text.EMPTY
        : Text.of("diagnosis.unread", Text.join(", ", ShortList.ofTexts(unread, 3)));
  }

  private static Text why(Unread.Why why) {
    return switch (why) {
      case DENIED -> Text.of("diagnosis.denied");
      case SLOW -> Text.of("diagnosis.slow");
      case TOO_MANY -> Text.of("diagnosis.too-many");
      case FAILED -> Text.of("diagnosis.error");
    };
  }

  private static Text joined(List<Text> parts) {
    return Phrases.sentences(parts.toArray(Text[]::new));
  }
}
