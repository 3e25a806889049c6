package dev.tasuki.worker.doctor;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.installation.InternalErrors;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.protocol.doctor.Checkup;
import dev.tasuki.protocol.doctor.CheckupReport;
import dev.tasuki.values.message.TerminalLanguage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Looks at what a worker needs, and writes what it finds: {@code CONFIGURATION REPORT [--only]}.
 */
public final class WorkerDoctorApplication {
  private static final int WRONG = 2;

  private WorkerDoctorApplication() {}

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
    try (WorkerParts parts =
        new WorkerParts(configuration.get(), Secrets.ofThisProcess(), language)) {
      List<Checkup> checkups = new ArrayList<>(parts.checkups());
      checkups.addAll(parts.plugins(List.of(arguments).contains("--only")));
      CheckupReport.write(Path.of(arguments[1]), checkups, language);
    }
    // Whoever still hangs is not waited for.
    System.exit(0);
  }
}
