package dev.tasuki.activities.kubernetes.certmanager;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.object.ObjectHandler;
import dev.tasuki.activities.kubernetes.object.ObjectPlace;
import dev.tasuki.activities.kubernetes.object.OneObject;
import dev.tasuki.activities.kubernetes.view.AnswerLimits;
import dev.tasuki.activities.kubernetes.view.Metadata;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.catalogue.certmanager.RenewCertificate;
import dev.tasuki.catalogue.certmanager.RenewCertificate.Input;
import dev.tasuki.catalogue.certmanager.RenewCertificate.Output;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Asks cert-manager for a certificate now, and waits for it.
 *
 * <p>Two changes: first a note on the Certificate of which revision it had, then the condition that
 * cert-manager acts on. Whoever repeats this knows by the note whether the condition is still to be
 * set: a revision that is higher has been issued since.
 */
public record RenewCertificateHandler(KubernetesClients clients, InstantSource clock)
    implements ObjectHandler<Input, Output> {
  private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(2);
  private static final String ISSUING = "Issuing";

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    Instant until = clock.instant().plus(input.within());
    OneObject place = place(input, attempt);
    GenericKubernetesResource read = place.getToChange(contract().name());
    List<Text> effects = new ArrayList<>();
    effects.add(
        isIssuing(read)
            ? Text.of("certificate.waits")
            : Text.of("certificate.issues", issues(read), input.namespace() + "/" + secret(read)));
    effects.add(Text.of("certificate.mounts"));
    return Prepared.awaited(
        facts(read),
        effects,
        () -> ask(place, read, attempt),
        asked -> new Outcome<>(issued(input, asked, until, attempt), asked.ours()));
  }

  /**
   * The renewal to wait for.
   *
   * @param revision the revision before the renewal; the new one is higher
   * @param failed when issuing last failed before the renewal; empty if it never did
   * @param version the version of the Certificate when this attempt read it
   */
  private record Asked(boolean ours, long revision, String failed, String version) {}

  private Asked ask(OneObject place, GenericKubernetesResource read, Attempt attempt) {
    String version = read.getMetadata().getResourceVersion();
    String[] note = Metadata.annotation(read, RenewCertificate.ASKED_ANNOTATION).split(" ", 3);
    boolean noted =
        note.length == 3
            && note[0].equals(attempt.call().token())
            && note[1].matches("[0-9]{1,18}");
    if (noted) {
      Asked asked = new Asked(true, Long.parseLong(note[1]), note[2], version);
      if (revision(read) == asked.revision() && !isIssuing(read) && !failedSince(read, asked)) {
        trigger(place, read);
      }
      return asked;
    }
    Asked asked = new Asked(!isIssuing(read), revision(read), failure(read), version);
    if (asked.ours()) {
      String written =
          "%s %d %s".formatted(attempt.call().token(), asked.revision(), asked.failed());
      trigger(
          place,
          place.merge(
              read,
              Map.of(
                  "metadata",
                  Map.of("annotations", Map.of(RenewCertificate.ASKED_ANNOTATION, written))),
              ""));
    }
    return asked;
  }

  private void trigger(OneObject place, GenericKubernetesResource read) {
    List<Map<String, Object>> conditions =
        conditions(read).stream()
            .filter(condition -> !Tree.text(condition, "type").equals(ISSUING))
            .collect(Collectors.toCollection(ArrayList::new));
    Long generation = read.getMetadata().getGeneration();
    conditions.add(
        Map.of(
            "type",
            ISSUING,
            "status",
            "True",
            "reason",
            "ManuallyTriggered",
            "message",
            "Asked for by a runbook",
            "lastTransitionTime",
            clock.instant().truncatedTo(ChronoUnit.SECONDS).toString(),
            "observedGeneration",
            generation == null ? 0 : generation));
    var _ = place.merge(read, Map.of("status", Map.of("conditions", conditions)), "status");
  }

  private Output issued(Input input, Asked asked, Instant until, Attempt attempt) {
    OneObject place = place(input, attempt);
    while (true) {
      GenericKubernetesResource now = place.get();
      if (revision(now) > asked.revision() && !isIssuing(now)) {
        return new Output(
            asked.ours(),
            revision(now),
            AnswerLimits.text(Tree.text(status(now), "notAfter")),
            secret(now),
            now.getMetadata().getUid(),
            asked.version(),
            now.getMetadata().getResourceVersion());
      }
      if (!isIssuing(now) && failedSince(now, asked)) {
        throw new RunbookException(
            RunbookError.TARGET_INVALID,
            Text.of(
                "renewal.failed",
                input.namespace(),
                input.certificate(),
                AnswerLimits.message(issuing(now, "message"))));
      }
      Text state =
          isIssuing(now)
              ? Text.literal(AnswerLimits.message(issuing(now, "message")))
              : Text.of("certificate.waiting");
      Text stands =
          Text.of(
              "certificate.renewal-state", input.namespace() + "/" + input.certificate(), state);
      if (clock.instant().isAfter(until)) {
        throw new RunbookException(
            RunbookError.OUTCOME_UNKNOWN,
            Text.of("renewal.late", stands, input.within().toSeconds()));
      }
      attempt.progress(Map.of(), stands);
      attempt.pause(BETWEEN_LOOKS);
    }
  }

  private OneObject place(Input input, Attempt attempt) {
    return new OneObject(
        clients,
        attempt,
        new ObjectPlace(
            "cert-manager.io/v1", "Certificate", input.namespace(), input.certificate()));
  }

  private static SortedMap<String, Object> facts(GenericKubernetesResource read) {
    SortedMap<String, Object> facts = new TreeMap<>();
    facts.put(RenewCertificate.UID, read.getMetadata().getUid());
    facts.put(RenewCertificate.ISSUES, issues(read) + " into " + secret(read));
    return facts;
  }

  private static Text issues(GenericKubernetesResource read) {
    SortedMap<String, Object> spec = Tree.map(read, "spec");
    List<String> names = new ArrayList<>();
    if (!Tree.text(spec, "commonName").isEmpty()) {
      names.add(Tree.text(spec, "commonName"));
    }
    for (String field : List.of("dnsNames", "ipAddresses", "uris", "emailAddresses")) {
      names.addAll(Tree.texts(spec, field));
    }
    return Text.of(
        "fact.certificate",
        AnswerLimits.some(names.stream().map(AnswerLimits::text).toList()),
        Tree.text(spec, "issuerRef", "kind"),
        Tree.text(spec, "issuerRef", "name"));
  }

  private static String secret(GenericKubernetesResource read) {
    return Tree.text(read, "spec", "secretName");
  }

  private static SortedMap<String, Object> status(GenericKubernetesResource read) {
    return Tree.map(read, "status");
  }

  private static long revision(GenericKubernetesResource read) {
    return Tree.number(status(read), "revision");
  }

  private static String failure(GenericKubernetesResource read) {
    return Tree.text(status(read), "lastFailureTime");
  }

  private static boolean failedSince(GenericKubernetesResource read, Asked asked) {
    return !failure(read).isEmpty() && !failure(read).equals(asked.failed());
  }

  private static List<SortedMap<String, Object>> conditions(GenericKubernetesResource read) {
    return Tree.maps(status(read), "conditions");
  }

  private static boolean isIssuing(GenericKubernetesResource read) {
    return issuing(read, "status").equals("True");
  }

  private static String issuing(GenericKubernetesResource read, String field) {
    return conditions(read).stream()
        .filter(condition -> Tree.text(condition, "type").equals(ISSUING))
        .map(condition -> Tree.text(condition, field))
        .findFirst()
        .orElse("");
  }
}
