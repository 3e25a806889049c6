package dev.tasuki.starter.doctor;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.installation.InternalErrors;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.journal.store.JournalCheckup;
import dev.tasuki.journal.store.PayloadStores;
import dev.tasuki.journal.store.SharedJournal;
import dev.tasuki.protocol.doctor.AlertsCheckup;
import dev.tasuki.protocol.doctor.Checkup;
import dev.tasuki.protocol.doctor.CheckupReport;
import dev.tasuki.protocol.doctor.HistoryCheckup;
import dev.tasuki.protocol.doctor.KeysCheckup;
import dev.tasuki.protocol.doctor.PluginsCheckup;
import dev.tasuki.protocol.doctor.PolicyCheckup;
import dev.tasuki.protocol.doctor.ProtectionsCheckup;
import dev.tasuki.protocol.doctor.RunbooksCheckup;
import dev.tasuki.protocol.doctor.outbound.Ways;
import dev.tasuki.starter.library.git.RemoteBranch;
import dev.tasuki.values.message.TerminalLanguage;
import dev.tasuki.workflows.namespace.Namespace;
import dev.tasuki.workflows.namespace.TemporalCheckup;
import dev.tasuki.workflows.namespace.connection.TemporalConnection;
import dev.tasuki.workflows.namespace.sharing.SharingCheckup;
import io.temporal.serviceclient.WorkflowServiceStubs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Checks the starter's prerequisites and writes a report. Arguments: {@code CONFIGURATION REPORT}.
 */
public final class StarterDoctorApplication {
  private static final int WRONG = 2;

  private StarterDoctorApplication() {}

  public static void main(String[] arguments) throws IOException {
    InternalErrors.exitOnUncaught(System.err);
    System.setProperty("logback.configurationFile", "dev/tasuki/protocol/doctor/logback.xml");
    TreeMap<String, String> environment = new TreeMap<>(System.getenv());
    Optional<TasukiConfiguration> configuration =
        ConfigurationReader.read(Path.of(arguments[0]), environment).configuration();
    if (configuration.isEmpty()) {
      // The command line has read the same file, and told what is wrong with it.
      System.exit(WRONG);
      return;
    }
    Locale language = TerminalLanguage.of(environment);
    List<Checkup> checkups = checkups(configuration.get(), Secrets.ofThisProcess(), language);
    CheckupReport.write(Path.of(arguments[1]), checkups, language);
    // Whoever still hangs is not waited for.
    System.exit(0);
  }

  private static List<Checkup> checkups(
      TasukiConfiguration configuration, Secrets secrets, Locale language) {
    WorkflowServiceStubs temporal = TemporalConnection.open(configuration, secrets);
    Outbound outbound = Outbound.of(configuration.outbound(), secrets);
    Ways ways = new Ways(configuration, outbound, language);
    List<Checkup> all = new ArrayList<>();
    all.add(new TemporalCheckup(new Namespace(temporal, configuration.temporal()), language));
    all.add(KeysCheckup.ofStarter(configuration.keys(), secrets, language));
    all.add(new ProtectionsCheckup(configuration, language));
    all.add(new HistoryCheckup(configuration.keys(), secrets, language));
    PayloadStores payloads = PayloadStores.of(configuration, secrets);
    all.addAll(payloads.checkups(language));
    configuration.journal().ifPresent(at -> all.add(JournalCheckup.of(at, secrets, language)));
    all.add(
        SharingCheckup.ofDoctor(
            configuration,
            secrets,
            SharedJournal.of(configuration, secrets),
            payloads.store(),
            temporal,
            language));
    all.add(PluginsCheckup.ofStarter(configuration, language));
    if (configuration.branch().isPresent()) {
      RemoteBranch remote = new RemoteBranch(configuration, secrets);
      all.add(ways.shown(new BranchCheckup(configuration, remote, secrets, language), remote::way));
    } else {
      all.add(new RunbooksCheckup(configuration, language));
    }
    all.add(new PolicyCheckup(configuration, language));
    configuration
        .slack()
        .ifPresent(slack ->
            all.add(
                ways.shown(
                    new SlackMembersCheckup(
                        slack, configuration.people(), secrets, outbound, language),
                    slack.api())));
    configuration
        .alerts()
        .values()
        .forEach(integration -> all.add(new AlertsCheckup(integration, secrets, language)));
    all.addAll(Destinations.checkups(configuration, outbound, language));
    return all;
  }
}
