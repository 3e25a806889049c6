package dev.tasuki.cli.author;

import dev.tasuki.cli.Checkout;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.Output;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.keys.Keys;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.runbook.library.Bundle;
import dev.tasuki.runbook.library.BundleFile;
import dev.tasuki.runbook.library.BundleOrigin;
import dev.tasuki.runbook.library.BundledFiles;
import dev.tasuki.runbook.library.SingleFiles;
import dev.tasuki.runs.signature.Signer;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.ProblemRenderer;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.problem.Severity;
import dev.tasuki.values.yaml.SourceText;
import dev.tasuki.values.yaml.SourceTexts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "bundle", description = "Checks, signs and packs reviewed runbooks into one file.")
public final class BundleCommand extends LibraryCommand {
  @Parameters(arity = "0..*", paramLabel = "FOLDER", description = "Folders of runbooks.")
  List<Path> folders = new ArrayList<>();

  @Option(
      names = "--commit",
      paramLabel = "ID",
      description =
          "The version of the files. Default: the git commit, if there are no uncommitted changes.")
  Optional<String> commit = Optional.empty();

  @Option(
      names = "--key",
      paramLabel = "FILE",
      description = "The reviewer's private key, from tasuki keys new --reviewing.")
  @Nullable Path key;

  @Option(
      names = "--key-id",
      paramLabel = "ID",
      description = "The key's id under keys.reviewing in tasuki.yml.")
  Optional<String> keyId = Optional.empty();

  @Option(names = "--out", paramLabel = "FILE", description = "Where to write the bundle.")
  @Nullable Path out;

  @Option(
      names = "--verify",
      paramLabel = "FILE",
      description =
          "Lists the contents of this bundle, and checks its signature against tasuki.yml.")
  @Nullable Path verify;

  /** The machine-readable description of a bundle. */
  private record Shown(BundleOrigin bundle, List<String> files) {}

  @Override
  public ExitCode execute() throws IOException {
    if (verify != null) {
      if (!folders.isEmpty() || key != null || out != null) {
        throw wrongUsage("cli.bundle.both");
      }
      return verify(verify);
    }
    if (folders.isEmpty() || key == null || keyId.isEmpty() || out == null) {
      throw wrongUsage("cli.bundle.usage");
    }
    return pack(key, keyId.get(), out);
  }

  private ExitCode verify(Path file) {
    Signed<Bundle> signed = BundleFile.parse(BundleFile.bytes(file));
    if (output == Output.text) {
      terminal().print(told(signed));
    }
    BundleFile.verify(signed, reviewing());
    terminal()
        .print(
            output == Output.json
                ? json(signed)
                : text("cli.bundle.verified", BundleFile.signer(signed)) + "\n");
    return ExitCode.DONE;
  }

  private ExitCode pack(Path keyFile, String id, Path target) throws IOException {
    Problems problems = new Problems();
    BundledFiles packing = BundledFiles.of(folders, problems);
    List<SourceText> sources = List.copyOf(packing.files().values());
    problems.addAll(SingleFiles.check(sources, List.of(), configuration()));
    List<Problem> all = problems.sorted();
    long errors = all.stream().filter(p -> p.severity() == Severity.ERROR).count();
    if (!all.isEmpty()) {
      terminal()
          .complain(ProblemRenderer.text(all, new SourceTexts(sources), terminal().language()));
    }
    if (errors > 0) {
      throw new CliException(ExitCode.NO, text("cli.bundle.errors", errors));
    }
    if (sources.isEmpty()) {
      throw new CliException(ExitCode.NO, text("cli.bundle.empty"));
    }
    String of = commit.orElseGet(() -> new Checkout(language()).commit(folders, packing.origins()));
    Bundle bundle = Bundle.of(of, terminal().clock().instant(), packing.texts());
    String text = BundleFile.write(bundle, signer(keyFile, id));
    Signed<Bundle> signed = BundleFile.parse(text.getBytes(StandardCharsets.UTF_8));
    write(target, text);
    terminal()
        .print(
            output == Output.json
                ? json(signed)
                : told(signed) + text("cli.bundle.done", target) + "\n");
    tellIfUnknown(signed);
    return ExitCode.DONE;
  }

  private Signer signer(Path file, String id) {
    if (!Files.exists(file)) {
      throw new CliException(ExitCode.NO, text("cli.check.none", file));
    }
    return Signer.of(
        id, Secrets.resolve(new SecretReference("file:" + file.toAbsolutePath().normalize())));
  }

  /** Writes atomically, so that readers see the old file or the new file, never a partial one. */
  private static void write(Path target, String text) throws IOException {
    Path whole = target.toAbsolutePath().normalize();
    Path beside = Files.createTempFile(whole.getParent(), ".bundle", ".tmp");
    try {
      Files.writeString(beside, text);
      open(beside);
      Files.move(
          beside, whole, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } finally {
      Files.deleteIfExists(beside);
    }
  }

  /** Nothing in it is secret, and starters of other users read it. */
  private static void open(Path file) throws IOException {
    if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
    }
  }

  /** An unknown key is only a warning, because a new key may not be in tasuki.yml yet. */
  private void tellIfUnknown(Signed<Bundle> signed) {
    SortedMap<String, String> known = reviewing();
    if (known.isEmpty()) {
      return;
    }
    try {
      BundleFile.verify(signed, known);
    } catch (RunbookException e) {
      terminal().complain(text("cli.bundle.unknown", String.valueOf(e.getMessage())));
    }
  }

  private SortedMap<String, String> reviewing() {
    return configuration()
        .map(TasukiConfiguration::keys)
        .map(Keys::reviewing)
        .orElseGet(TreeMap::new);
  }

  private String told(Signed<Bundle> signed) {
    Bundle bundle = signed.body();
    StringBuilder told =
        new StringBuilder(
            text(
                    "cli.bundle.is",
                    bundle.commit(),
                    bundle.digest(),
                    TerminalText.line(BundleFile.signer(signed)),
                    bundle.madeAt(),
                    bundle.files().size())
                + "\n");
    bundle.files().keySet().forEach(path -> told.append("  ").append(path).append('\n'));
    return told.toString();
  }

  private static String json(Signed<Bundle> signed) {
    Bundle bundle = signed.body();
    return Json.write(
            new Shown(
                bundle.origin(BundleFile.signer(signed)), List.copyOf(bundle.files().keySet())))
        + "\n";
  }
}
