package dev.tasuki.activities.kubernetes;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.certificate.CertificateRequest;
import dev.tasuki.activities.kubernetes.object.ObjectHandler;
import dev.tasuki.activities.kubernetes.object.ObjectPlace;
import dev.tasuki.activities.kubernetes.object.OneObject;
import dev.tasuki.activities.kubernetes.view.AnswerLimits;
import dev.tasuki.activities.kubernetes.view.Tree;
import dev.tasuki.catalogue.kubernetes.DecideCsr;
import dev.tasuki.catalogue.kubernetes.DecideCsr.Input;
import dev.tasuki.catalogue.kubernetes.DecideCsr.Output;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Approves or denies a CertificateSigningRequest. */
public record DecideCsrHandler(KubernetesClients clients, InstantSource clock)
    implements ObjectHandler<Input, Output> {
  private static final String APPROVED = "Approved";
  private static final String DENIED = "Denied";
  private static final String APPROVAL = "approval";
  private static final int LIST = 500;

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    OneObject place = place(input, attempt);
    GenericKubernetesResource read = place.getToChange(contract().name());
    refuseAnother(input, read);
    RequestedCertificate certificate = certificate(read);
    refuseUnfit(input, certificate);
    Optional<SortedMap<String, Object>> decided = decided(input, read);
    if (decided.isPresent()) {
      boolean ours = Tree.text(decided.get(), "message").equals(mark(attempt));
      return Prepared.nothing(
          facts(read),
          certificate.effects(
              Text.of("effect.changes-nothing", Text.of("csr.decided")), asks(read)),
          output(ours, read, read),
          ours);
    }
    Text effect =
        type(input).equals(APPROVED)
            ? Text.of("csr.gets", input.requester(), input.signer())
            : Text.of("csr.refused", input.requester());
    Map<String, Object> patch = patch(input, read, attempt);
    return Prepared.change(
            facts(read),
            certificate.effects(effect, asks(read)),
            () -> output(true, read, place.merge(read, patch, APPROVAL)))
        .rehearsedBy(() -> place.rehearseMerge(read, patch, APPROVAL));
  }

  private OneObject place(Input input, Attempt attempt) {
    return new OneObject(
        clients,
        attempt,
        new ObjectPlace(
            "certificates.k8s.io/v1", "CertificateSigningRequest", "", input.request()));
  }

  private static String type(Input input) {
    return switch (input.decision()) {
      case "approve" -> APPROVED;
      case "deny" -> DENIED;
      case String other ->
          throw new RunbookException(
              RunbookError.INPUT_INVALID, Text.of("csr.bad-decision", other));
    };
  }

  private static void refuseAnother(Input input, GenericKubernetesResource read) {
    refuse(input, "signer", input.signer(), Tree.text(spec(read), "signerName"));
    refuse(input, "requester", input.requester(), Tree.text(spec(read), "username"));
  }

  private static void refuse(Input input, String what, String expected, String found) {
    if (!found.equals(expected)) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID,
          Text.of("csr.other-value", input.request(), what, AnswerLimits.text(found), expected));
    }
  }

  /** Refuses to approve a flawed request. Any request may be denied. */
  private static void refuseUnfit(Input input, RequestedCertificate certificate) {
    if (type(input).equals(DENIED)) {
      return;
    }
    certificate
        .flaw(input.names())
        .ifPresent(flaw -> {
          throw new RunbookException(
              RunbookError.TARGET_INVALID, Text.of("csr.not-approvable", input.request(), flaw));
        });
  }

  /**
   * Returns the existing decision if it matches the requested one. An opposite decision cannot be
   * reversed.
   */
  private static Optional<SortedMap<String, Object>> decided(
      Input input, GenericKubernetesResource read) {
    String wanted = type(input);
    for (SortedMap<String, Object> condition : conditions(read)) {
      String type = Tree.text(condition, "type");
      if (type.equals(wanted)) {
        return Optional.of(condition);
      }
      if (type.equals(APPROVED) || type.equals(DENIED)) {
        throw new RunbookException(
            RunbookError.TARGET_CONFLICT,
            Text.of(
                "csr.already-decided",
                input.request(),
                type,
                AnswerLimits.message(Tree.text(condition, "message"))));
      }
    }
    return Optional.empty();
  }

  private Map<String, Object> patch(Input input, GenericKubernetesResource read, Attempt attempt) {
    List<Map<String, Object>> conditions = new ArrayList<>(conditions(read));
    String now = clock.instant().truncatedTo(ChronoUnit.SECONDS).toString();
    conditions.add(
        Map.of(
            "type",
            type(input),
            "status",
            "True",
            "reason",
            "DecidedByRunbook",
            "message",
            mark(attempt),
            "lastUpdateTime",
            now));
    return Map.of("status", Map.of("conditions", conditions));
  }

  /** The text by which a retry recognizes its own decision. */
  private static String mark(Attempt attempt) {
    return "%s, step %s (%s)"
        .formatted(
            attempt.call().run().workflowId(), attempt.call().step(), attempt.call().token());
  }

  private static List<SortedMap<String, Object>> conditions(GenericKubernetesResource read) {
    return Tree.maps(read, "status", "conditions");
  }

  private static SortedMap<String, Object> spec(GenericKubernetesResource read) {
    return Tree.map(read, "spec");
  }

  private static SortedMap<String, Object> facts(GenericKubernetesResource read) {
    SortedMap<String, Object> facts = new TreeMap<>();
    facts.put(DecideCsr.UID, read.getMetadata().getUid());
    facts.put(DecideCsr.ASKS, asks(read).english());
    facts.putAll(certificate(read).facts());
    return facts;
  }

  private static RequestedCertificate certificate(GenericKubernetesResource read) {
    return new RequestedCertificate(CertificateRequest.read(Tree.text(spec(read), "request")));
  }

  private static Text asks(GenericKubernetesResource read) {
    Text usages = listed(read, "usages");
    return Text.of(
        "fact.csr",
        AnswerLimits.ascii(Tree.text(spec(read), "username")),
        listed(read, "groups"),
        AnswerLimits.ascii(Tree.text(spec(read), "signerName")),
        Tree.at(spec(read), "expirationSeconds")
            .map(seconds -> Text.of("fact.csr.valid", usages, seconds))
            .orElse(usages),
        Json.digestOfText(Tree.text(spec(read), "request")));
  }

  private static Text listed(GenericKubernetesResource read, String field) {
    return new BoundedTexts(
            Tree.texts(spec(read), field).stream().map(AnswerLimits::quoted).toList())
        .text(LIST);
  }

  private static Output output(
      boolean changed, GenericKubernetesResource before, GenericKubernetesResource after) {
    return new Output(
        changed,
        before.getMetadata().getUid(),
        before.getMetadata().getResourceVersion(),
        after.getMetadata().getResourceVersion());
  }
}
