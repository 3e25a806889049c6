package dev.tasuki.activities.kubernetes;

import dev.tasuki.activities.kubernetes.certificate.AlternativeName;
import dev.tasuki.activities.kubernetes.certificate.CertificateRequest;
import dev.tasuki.activities.kubernetes.certificate.CertificateRequest.Illegible;
import dev.tasuki.activities.kubernetes.certificate.CertificateRequest.Legible;
import dev.tasuki.activities.kubernetes.view.AnswerLimits;
import dev.tasuki.catalogue.kubernetes.DecideCsr;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Describes a requested certificate for approvers, and gives any reason why it must not be
 * approved.
 */
final class RequestedCertificate {
  /** Whoever is in this group may do everything, past RBAC. */
  private static final String MASTERS = "system:masters";

  private static final int FACT = 4 * 1024;
  private static final int FIRST_NAMES = 3;
  private static final int OTHER_NAMES = 11;

  private final CertificateRequest request;

  RequestedCertificate(CertificateRequest request) {
    this.request = request;
  }

  Map<String, Object> facts() {
    Map<String, Object> facts = new TreeMap<>();
    switch (request) {
      case Legible asked -> {
        facts.put(DecideCsr.SUBJECT, subject(asked).text(FACT).english());
        facts.put(DecideCsr.ALTERNATIVE_NAMES, names(asked).text(FACT).english());
        facts.put(DecideCsr.KEY, key(asked).english());
        facts.put(DecideCsr.CERTIFICATE_AUTHORITY, asked.authority() ? "yes" : "no");
        facts.put(DecideCsr.EXTENSIONS, new BoundedTexts(asked.others()).text(FACT).english());
      }
      case Illegible asked -> {
        for (String fact :
            List.of(
                DecideCsr.SUBJECT,
                DecideCsr.ALTERNATIVE_NAMES,
                DecideCsr.KEY,
                DecideCsr.CERTIFICATE_AUTHORITY,
                DecideCsr.EXTENSIONS)) {
          facts.put(fact, illegible(asked).english());
        }
      }
    }
    return facts;
  }

  /** Between what is done and the rest of the names, so that Slack, too, shows all that matters. */
  List<Text> effects(Text effect, Text asks) {
    List<Text> lines = new ArrayList<>(List.of(effect));
    switch (request) {
      case Legible asked -> {
        List<Text> names = names(asked).lines(Text.of("csr.head.names"), FIRST_NAMES + OTHER_NAMES);
        int first = Math.min(FIRST_NAMES, names.size());
        lines.addAll(subject(asked).lines(Text.of("csr.head.subject"), 2));
        lines.addAll(names.subList(0, first));
        lines.add(
            Text.of(
                "csr.key",
                key(asked),
                asked.authority() ? Text.of("csr.ca") : Text.of("csr.no-authority"),
                new BoundedTexts(asked.others()).text(FACT)));
        lines.add(asks);
        lines.addAll(names.subList(first, names.size()));
      }
      case Illegible asked -> {
        lines.add(Text.of("csr.illegible", illegible(asked)));
        lines.add(asks);
      }
    }
    return lines;
  }

  /**
   * Why nobody may approve it.
   *
   * @param expected names, all of which are allowed; empty for any
   */
  Optional<Text> flaw(List<String> expected) {
    return switch (request) {
      case Illegible asked -> Optional.of(Text.of("csr.illegible", illegible(asked)));
      case Legible asked -> {
        if (asked.authority()) {
          yield Optional.of(Text.of("csr.could-sign"));
        }
        if (asked.organizations().stream().anyMatch(RequestedCertificate::isMasters)) {
          yield Optional.of(Text.of("csr.masters", MASTERS));
        }
        if (!asked.proven()) {
          yield Optional.of(Text.of("csr.bad-signature"));
        }
        yield expected.isEmpty() ? Optional.empty() : unexpected(asked, expected);
      }
    };
  }

  private static boolean isMasters(String organization) {
    return organization.strip().equalsIgnoreCase(MASTERS);
  }

  private static Optional<Text> unexpected(Legible asked, List<String> expected) {
    return asked.commonNames().stream()
        .filter(name -> !expected.contains(name))
        .map(name -> "CN " + AnswerLimits.quoted(name))
        .findFirst()
        .or(() ->
            asked.alternatives().stream()
                .filter(name -> expected.stream().noneMatch(name::isWritten))
                .map(RequestedCertificate::shown)
                .findFirst())
        .map(name -> Text.of("csr.other-name", name));
  }

  private static BoundedTexts subject(Legible asked) {
    return new BoundedTexts(asked.subject().stream().map(AnswerLimits::ascii).toList());
  }

  private static BoundedTexts names(Legible asked) {
    return new BoundedTexts(
        asked.alternatives().stream().map(RequestedCertificate::shown).toList());
  }

  private static String shown(AlternativeName name) {
    return name.kind().word() + " " + AnswerLimits.quoted(name.value());
  }

  private static Text key(Legible asked) {
    return asked.proven() ? Text.literal(asked.key()) : Text.of("fact.csr.unproven", asked.key());
  }

  private static Text illegible(Illegible asked) {
    return Text.of("fact.csr.illegible", asked.why());
  }
}
