package dev.tasuki.cli.audit;

import dev.tasuki.cli.CliException;
import dev.tasuki.cli.CommandGroup;
import dev.tasuki.cli.ConfiguredCommand;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.Output;
import dev.tasuki.cli.TerminalCommand;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.incidents.model.IncidentIds;
import dev.tasuki.journal.bundle.BundledRun;
import dev.tasuki.journal.bundle.EvidenceBundle;
import dev.tasuki.journal.bundle.EvidenceCheck;
import dev.tasuki.journal.chain.JournalStore;
import dev.tasuki.journal.store.PayloadStores;
import dev.tasuki.runs.file.FileStore;
import dev.tasuki.runs.payload.PayloadFolder;
import dev.tasuki.runs.payload.SharedStore;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "evidence",
    description = "Exports and verifies the evidence of a run or an incident.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {EvidenceCommand.Export.class, EvidenceCommand.Verify.class})
public final class EvidenceCommand extends CommandGroup {
  @Command(
      name = "export",
      description =
          "Writes the decisions and changes of a run or an incident to a ZIP file, and verifies it.")
  static final class Export extends JournalCommand {
    @Parameters(
        paramLabel = "RUN|INCIDENT",
        descriptionKey = "whole-run-or-incident",
        description = "The full id of the run, or of the incident: INC-2026-0142.")
    String run = "";

    @Option(
        names = "--out",
        paramLabel = "FILE",
        description = "The file to create. Default: named after the id.")
    Optional<Path> out = Optional.empty();

    @Option(
        names = "--payloads",
        paramLabel = "FOLDER",
        description = "The folder of sealed outputs. Default: the payload store in tasuki.yml.")
    Optional<Path> payloads = Optional.empty();

    @Override
    ExitCode read(JournalStore store, Optional<TasukiConfiguration> configuration)
        throws IOException {
      Path file = out.orElseGet(() -> Path.of(run.replaceAll("[^\\w-]", "_") + ".zip"));
      EvidenceBundle bundle = bundle(store, configuration);
      try {
        bundle.write(file);
      } catch (IOException e) {
        throw new CliException(
            ExitCode.NO, text("cli.evidence.unwritten", file, CauseText.ofFile(e)), e);
      }
      terminal().print(text("cli.evidence.written", file) + "\n");
      List<String> trusted = keysOf(configuration);
      return tell(this, EvidenceCheck.of(bundle, trusted), trusted, Output.text);
    }

    private EvidenceBundle bundle(JournalStore journal, Optional<TasukiConfiguration> configuration)
        throws IOException {
      Optional<SharedStore> folder = payloads.map(PayloadFolder::new);
      if (configuration.isEmpty()) {
        return gathered(journal, new FileStore(folder, Optional::empty));
      }
      try (PayloadStores configured =
          PayloadStores.of(configuration.get(), Secrets.of(terminal().environment()))) {
        return gathered(
            journal, new FileStore(folder.or(configured::store), configured.files().keys()));
      }
    }

    private EvidenceBundle gathered(JournalStore journal, FileStore sealed) throws IOException {
      return run.matches("(?i)INC-[^:]*|[0-9]+")
          ? EvidenceBundle.ofIncident(wholeIncident(run), journal, sealed)
          : EvidenceBundle.of(run, journal, sealed);
    }
  }

  @Command(
      name = "verify",
      description =
          "Verifies that an evidence bundle is intact, complete and signed by a trusted key.")
  static final class Verify extends ConfiguredCommand {
    @Parameters(
        paramLabel = "FILE",
        descriptionKey = "evidence-file",
        description = "A file from tasuki evidence export.")
    Path file = Path.of("");

    @Option(
        names = "--key",
        paramLabel = "PUBLIC",
        description =
            "A public key of the journal. Default: journal.verifying in tasuki.yml. Repeatable.")
    List<String> keys = new ArrayList<>();

    @Option(
        names = {"-o", "--output"},
        paramLabel = "text|json",
        description = "Output format. Default: text.")
    Output output = Output.text;

    @Override
    public ExitCode execute() {
      EvidenceBundle bundle = EvidenceBundle.read(file);
      List<String> trusted = JournalCommand.trusted(keys, this);
      EvidenceCheck found = EvidenceCheck.of(bundle, trusted);
      if (tell(this, found, trusted, output) != ExitCode.DONE) {
        return ExitCode.NO;
      }
      if (!found.whole()) {
        terminal().complain(text("cli.evidence.unverified.part"));
      }
      return AuditVerifyCommand.knowsSigner(this, trusted) && found.whole()
          ? ExitCode.DONE
          : ExitCode.NO;
    }
  }

  /** Prints what was found, and fails only for a flaw. */
  private static ExitCode tell(
      TerminalCommand command, EvidenceCheck found, List<String> keys, Output output) {
    List<String> lines =
        new ArrayList<>(List.of(command.text("cli.audit.intact", found.entries(), found.head())));
    if (IncidentIds.whole(found.run()).isPresent()) {
      lines.add(
          command.text(
              found.whole() ? "cli.evidence.incident" : "cli.evidence.incident.part",
              found.run(),
              found.runs().size()));
    } else if (found.runs().size() > 1) {
      lines.add(command.text("cli.evidence.several", found.runs().size(), found.run()));
      found.runs().forEach(run -> lines.add("  " + line(command, run)));
    } else {
      lines.add(
          command.text(found.whole() ? "cli.evidence.whole" : "cli.evidence.part", found.run()));
    }
    found.keys().forEach(key -> lines.add(command.text("cli.audit.key", key)));
    found.starterKeys().forEach(key -> lines.add(command.text("cli.evidence.starter", key)));
    if (keys.isEmpty()) {
      lines.add(command.text("cli.audit.no-key"));
    }
    return AuditVerifyCommand.tell(command, output, found, found.flaws(), lines);
  }

  private static String line(TerminalCommand command, BundledRun run) {
    String missing = command.text("cli.evidence.missing");
    return command.text(
        "cli.evidence.one",
        run.firstRunId().isEmpty() ? missing : run.firstRunId(),
        run.started().map(Instant::toString).orElse(missing),
        run.ended().map(Instant::toString).orElse(missing));
  }
}
