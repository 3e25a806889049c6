package dev.tasuki.workflows.namespace.sharing;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.protocol.doctor.CheckupRounds;
import dev.tasuki.protocol.doctor.Checkups;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.protocol.doctor.Sharing;
import dev.tasuki.runs.payload.SharedStore;
import io.temporal.serviceclient.WorkflowServiceStubs;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compares a running worker or starter with the others, from its start until it is closed. */
public final class SharingWatch implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SharingWatch.class);

  private final Sharing journal;
  private final CheckupRounds rounds;

  /**
   * Begins at once, and waits for nothing.
   *
   * @param role one of those in {@link SharingCheckup.Member}
   * @param journal is closed with it
   */
  public SharingWatch(
      String role,
      int managementPort,
      TasukiConfiguration configuration,
      Secrets secrets,
      Sharing journal,
      Optional<SharedStore> store,
      WorkflowServiceStubs temporal,
      Supplier<Set<String>> failingPlugins) {
    InstantSource clock = InstantSource.system();
    this.journal = journal;
    this.rounds =
        new CheckupRounds(
            new Checkups(PolledReports.ROUND, Locale.ENGLISH),
            List.of(
                SharingCheckup.ofProcess(
                    new SharingCheckup.Member(role, host(), managementPort, failingPlugins),
                    configuration,
                    secrets,
                    journal,
                    store,
                    new PolledReports(temporal, configuration.temporal().namespace(), clock),
                    clock)),
            difference -> LOG.warn("{}", difference.line()));
    rounds.beginNow(PolledReports.ROUND);
  }

  private static String host() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException e) {
      return System.getenv().getOrDefault("HOSTNAME", "unknown-host");
    }
  }

  /** What differed at the last comparison. */
  public List<Diagnosis> differences() {
    return rounds.wrong();
  }

  @Override
  public void close() {
    rounds.close();
    journal.close();
  }
}
