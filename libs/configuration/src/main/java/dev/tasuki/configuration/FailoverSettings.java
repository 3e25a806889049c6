package dev.tasuki.configuration;

import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.Binder.ValueForm;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.configuration.outbound.OutboundSettings;
import dev.tasuki.values.message.Text;
import java.util.Optional;

/**
 * One side of an installation that has a standby.
 *
 * @param cluster the name of this side's Temporal cluster
 * @param witness a folder or a bucket that both sides reach
 * @param otherJournal where this side can read the other side's journal, or a copy of it
 */
public record FailoverSettings(
    String cluster,
    Optional<EvidenceSettings> witness,
    Optional<JournalSettings.Location> otherJournal) {
  public static final String KEY = "failover";

  private static final ValueForm<String> CLUSTER =
      ValueForms.matching(
          "[\\w][\\w.-]{0,99}", Text.of("noun.temporal-cluster"), Text.of("failover.cluster.hint"));

  static FailoverSettings read(
      Binder in,
      EvidenceSettings evidence,
      Optional<JournalSettings> journal,
      OutboundSettings outbound) {
    Optional<EvidenceSettings> witness = in.optional("witness", FailoverSettings::witness);
    if (witness.filter(it -> it.overlaps(evidence)).isPresent()) {
      in.refuse(
          "witness", Text.of("failover.witness-is-own"), Text.of("failover.witness-is-own.hint"));
    }
    Optional<JournalSettings.Location> other =
        in.optional("other-journal", at -> JournalSettingsReader.toRead(at, outbound));
    if (other.isPresent()
        && journal.filter(own -> !own.location().isSameAs(other.get())).isEmpty()) {
      in.refuse(
          "other-journal",
          Text.of("failover.journal-not-other"),
          Text.of("failover.journal-not-other.hint"));
    }
    return new FailoverSettings(in.required("cluster", CLUSTER).orElse(""), witness, other);
  }

  private static EvidenceSettings witness(Binder in) {
    if (in.has("folder") == in.has("s3")) {
      in.refuse(
          in.yaml().place(),
          Text.of("failover.witness-needs-one"),
          Text.of("failover.witness-needs-one.hint"));
    }
    return new EvidenceSettings(
        in.value("folder", ValueForms::path),
        in.optional("s3", s3 -> EvidenceSettings.bucket(s3, "witness")));
  }
}
