package dev.tasuki.journal.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.type.TypeReference;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.runbook.library.BranchCommit;
import dev.tasuki.runbook.library.BundleOrigin;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runbook.library.RunbookFiles;
import dev.tasuki.runs.payload.SharedStore;
import dev.tasuki.runs.signature.Signer;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.SignedAs;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.FilesBeside;
import dev.tasuki.values.yaml.SourceText;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A copy of the team's files that are in force, in the payload store. A starter begins with it, and
 * takes over what another starter has loaded. It is signed, because workers write to that store
 * too.
 */
public final class KeptRunbooks {
  /** The system property in which {@code tasuki server} tells its starter when it began itself. */
  public static final String SINCE = "tasuki.runbooks-since";

  private static final TypeReference<Signed<Copy>> FORM = new TypeReference<>() {};

  private final SharedStore store;
  private final TasukiConfiguration configuration;
  private final String source;
  private final String name;

  /**
   * What is stored.
   *
   * @param source the digest of the settings that say where the files come from
   * @param at when they were read
   */
  @SignedAs("KeptRunbooks")
  public record Copy(
      String source,
      Instant at,
      List<KeptFile> files,
      Optional<BundleOrigin> bundle,
      Optional<BranchCommit> commit) {
    public Copy {
      files = List.copyOf(files);
    }

    public RunbookFiles restored() {
      RunbookFiles read =
          RunbookFiles.of(files.stream().map(KeptFile::source).toList(), new Problems());
      return new RunbookFiles(read.sources(), read.scripts(), List.of(), bundle, commit);
    }
  }

  /** A file with the scripts that it names, by the paths that it gives. */
  public record KeptFile(String name, String text, SortedMap<String, String> scripts) {
    SourceText source() {
      return new SourceText(name, text, FilesBeside.among(scripts, ""));
    }
  }

  public KeptRunbooks(SharedStore store, TasukiConfiguration configuration) {
    this(store, configuration, sourceOf(configuration));
  }

  private KeptRunbooks(SharedStore store, TasukiConfiguration configuration, List<?> settings) {
    this.store = store;
    this.configuration = configuration;
    this.source = Json.digest(settings);
    this.name = "runbooks/" + source.substring(source.indexOf(':') + 1);
  }

  /**
   * Another copy, of the last folders or bundle without errors. No running starter takes it over.
   */
  public static KeptRunbooks lastGood(SharedStore store, TasukiConfiguration configuration) {
    return new KeptRunbooks(
        store,
        configuration,
        List.of(
            "last-good",
            sourceOf(configuration),
            configuration.bundle().map(Path::toString).orElse("")));
  }

  private static List<?> sourceOf(TasukiConfiguration configuration) {
    return configuration
        .branch()
        .<List<?>>map(it -> List.of(it.repository().gitUrl(), it.name(), it.folders(), it.paths()))
        .orElseGet(() -> configuration.runbooks().stream().map(Path::toString).toList());
  }

  /**
   * The team's files for any process but a starter. Of a followed branch, these are the files of a
   * checkout beside tasuki.yml, or else those that the starters have kept.
   *
   * @throws RunbookException if they cannot be read
   */
  public static RunbookFiles orLocal(TasukiConfiguration configuration, Secrets secrets) {
    if (configuration.branch().isEmpty()
        || !configuration.runbooks().isEmpty()
        || configuration.bundle().isPresent()) {
      return RunbookFiles.read(configuration);
    }
    try (PayloadStores stores = PayloadStores.of(configuration, secrets)) {
      return new KeptRunbooks(stores.store().orElseThrow(), configuration)
          .newerThan(Instant.MIN)
          .map(Copy::restored)
          .orElse(RunbookFiles.NONE);
    }
  }

  /** The library with the files of {@link #orLocal}. */
  public static Library library(TasukiConfiguration configuration, Secrets secrets) {
    return configuration.branch().isEmpty()
        ? Library.load(configuration)
        : Library.load(orLocal(configuration, secrets), configuration);
  }

  public void write(RunbookFiles files, Instant at, Signer signer) throws IOException {
    List<KeptFile> kept =
        files.sources().stream()
            .map(it ->
                new KeptFile(
                    it.file(),
                    it.content(),
                    files.scripts().getOrDefault(it.file(), new TreeMap<>())))
            .toList();
    Copy copy = new Copy(source, at, kept, files.bundle(), files.commit());
    store.write(name, Json.write(signer.sign(copy)).getBytes(UTF_8));
    // Starters ask this small file whether the large one is worth reading.
    store.write(name + ".at", at.toString().getBytes(UTF_8));
  }

  /**
   * The copy, if its files were read after that time.
   *
   * @throws RunbookException if it cannot be read, or must not be trusted
   */
  public Optional<Copy> newerThan(Instant time) {
    try {
      Optional<byte[]> stamp = store.read(name + ".at");
      if (stamp.isEmpty() || !Instant.parse(new String(stamp.get(), UTF_8)).isAfter(time)) {
        return Optional.empty();
      }
      Optional<byte[]> bytes = store.read(name);
      if (bytes.isEmpty()) {
        return Optional.empty();
      }
      Copy copy =
          configuration.keys().verifier().verify(Json.mapper().readValue(bytes.get(), FORM));
      boolean reviewed =
          copy.bundle()
              .map(it -> configuration.keys().reviewing().containsKey(it.signer()))
              .orElse(true);
      return Optional.of(copy)
          .filter(_ -> reviewed && copy.source().equals(source) && copy.at().isAfter(time));
    } catch (IOException | RuntimeException e) {
      // Whoever can write to the store decides what the parser meets.
      throw new RunbookException(
          RunbookError.RUNBOOKS_REFUSED,
          Text.of("branch.kept.unusable", store.place(), CauseText.message(e).oneLine().cut(200)),
          e);
    }
  }
}
