package dev.tasuki.configuration.plugin;

import dev.tasuki.catalogue.declared.ActionOrigin;
import dev.tasuki.catalogue.declared.ContractFile;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.problem.NearestName;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.type.VisibleText;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** Reads the contracts in the jars of a folder, and collects what is wrong with them. */
public final class PluginFolder {
  private static final int MOST_MEBIBYTES = 512;
  private static final int MOST_ACTIONS = 200;
  private static final String JSON = ".json";

  /** Hidden files come from macOS and Kubernetes, and the others from Maven's target folder. */
  private static final Pattern IGNORED =
      Pattern.compile("\\..*|.*-(?:sources|javadoc|tests)\\.jar");

  private final List<DeclaredAction> actions = new ArrayList<>();
  private final SortedMap<String, Problem> unreadable = new TreeMap<>();
  private final List<Problem> problems = new ArrayList<>();
  private final Set<String> digests = new HashSet<>();

  PluginFolder() {}

  /** Returns {@code sha256:} and the 64 hexadecimal digits that {@code sha256sum} prints. */
  public static String digest(Path jar) throws IOException {
    try (InputStream bytes = Files.newInputStream(jar);
        DigestInputStream hashed =
            new DigestInputStream(bytes, MessageDigest.getInstance("SHA-256"))) {
      hashed.transferTo(OutputStream.nullOutputStream());
      return "sha256:" + HexFormat.of().formatHex(hashed.getMessageDigest().digest());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }

  static Place place(Path file) {
    return Place.ofFile(VisibleText.ofCode(VisibleText.of(file.toString())));
  }

  List<DeclaredAction> actions() {
    return actions;
  }

  /** The contracts that could not be read, by the action that their file is named after. */
  SortedMap<String, Problem> unreadable() {
    return unreadable;
  }

  Set<String> digests() {
    return digests;
  }

  List<Problem> problems() {
    return problems;
  }

  void read(Path folder) {
    List<Path> jars;
    try (Stream<Path> files = Files.list(folder)) {
      jars = files.filter(PluginFolder::isPlugin).sorted().toList();
    } catch (IOException | UncheckedIOException e) {
      report(
          place(folder),
          Text.of("plugins.folder.unreadable", CauseText.ofFile(e)),
          Text.of("plugins.folder.hint"));
      return;
    }
    for (Path jar : jars) {
      try {
        readJar(jar);
      } catch (ZipException | EOFException e) {
        report(
            place(jar),
            Text.of("plugins.jar.damaged", ContractFile.shown(String.valueOf(e.getMessage()))),
            Text.of("plugins.jar.copy.hint"));
      } catch (IOException e) {
        if (e.getCause() instanceof InvalidPathException) {
          report(place(jar), Text.of("plugins.jar.name"), Text.of("plugins.jar.name.hint"));
        } else {
          report(
              place(jar),
              Text.of("plugins.jar.unreadable", CauseText.ofFile(e)),
              Text.of("plugins.jar.unreadable.hint"));
        }
      }
    }
  }

  /** Returns a problem if these are the settings of a plug-in that no jar has. */
  Optional<Problem> absence(String plugin, Place settings) {
    List<String> present =
        Stream.concat(actions.stream().map(DeclaredAction::name), unreadable.keySet().stream())
            .map(name -> name.split("\\.", 2)[0])
            .distinct()
            .toList();
    if (present.contains(plugin)) {
      return Optional.empty();
    }
    return Optional.of(
        Problem.error(RunbookError.OWN_ACTION_INVALID, settings, Text.of("plugins.absent", plugin))
            .withHint(
                Text.of("plugins.absent.hint")
                    .then(NearestName.hint(plugin, present, Text.of("known.names")))));
  }

  private static boolean isPlugin(Path file) {
    String name = String.valueOf(file.getFileName()).toLowerCase(Locale.ROOT);
    return name.endsWith(".jar") && !IGNORED.matcher(name).matches();
  }

  private void readJar(Path jar) throws IOException {
    BasicFileAttributes before = Files.readAttributes(jar, BasicFileAttributes.class);
    if (!before.isRegularFile()) {
      report(place(jar), Text.of("plugins.jar.no-file"), Text.of("plugins.jar.copy.hint"));
      return;
    }
    if (before.size() == 0) {
      report(place(jar), Text.of("plugins.jar.empty"), Text.of("plugins.jar.copy.hint"));
      return;
    }
    if (before.size() > MOST_MEBIBYTES * 1024L * 1024) {
      reportTooLarge(jar);
      return;
    }
    SortedMap<String, byte[]> contracts = contracts(jar);
    String digest = digest(jar);
    if (hasChanged(jar, before)) {
      report(place(jar), Text.of("plugins.jar.changing"), Text.of("plugins.jar.copy.hint"));
    } else if (contracts.isEmpty()) {
      report(
          place(jar),
          Text.of("plugins.jar.no-contracts", ContractFile.FOLDER),
          Text.of("plugins.jar.no-contracts.hint"));
    } else if (contracts.size() > MOST_ACTIONS) {
      reportTooLarge(jar);
    } else if (digests.add(digest)) {
      contracts.forEach((entry, json) -> readContract(jar, digest, entry, json));
    }
  }

  /** The digest must be that of the bytes from which the contracts came. */
  private static boolean hasChanged(Path jar, BasicFileAttributes before) throws IOException {
    BasicFileAttributes after = Files.readAttributes(jar, BasicFileAttributes.class);
    return after.size() != before.size()
        || !after.lastModifiedTime().equals(before.lastModifiedTime())
        || !Objects.equals(after.fileKey(), before.fileKey());
  }

  /** Reads one contract and one byte more than is allowed, so that an excess is noticed. */
  private static SortedMap<String, byte[]> contracts(Path jar) throws IOException {
    SortedMap<String, byte[]> contracts = new TreeMap<>();
    try (ZipFile zip = new ZipFile(jar.toFile())) {
      for (ZipEntry entry :
          zip.stream().filter(PluginFolder::isContract).limit(MOST_ACTIONS + 1).toList()) {
        try (InputStream content = zip.getInputStream(entry)) {
          byte[] json = content.readNBytes(ContractFile.MOST_BYTES + 1);
          CRC32 checksum = new CRC32();
          checksum.update(json);
          if (json.length <= ContractFile.MOST_BYTES && checksum.getValue() != entry.getCrc()) {
            throw new ZipException("invalid entry CRC");
          }
          if (contracts.put(entry.getName(), json) != null) {
            throw new ZipException("duplicate entry: " + entry.getName());
          }
        }
      }
    }
    return contracts;
  }

  private static boolean isContract(ZipEntry entry) {
    String name = entry.getName();
    return name.startsWith(ContractFile.FOLDER) && name.endsWith(JSON) && !name.contains("/.");
  }

  private void readContract(Path jar, String digest, String entry, byte[] json) {
    try {
      actions.add(
          ContractFile.read(json, className -> new ActionOrigin.PluginJar(jar, digest, className)));
    } catch (RunbookException e) {
      report(
          place(jar),
          Text.of("plugins.contract.invalid", ContractFile.shown(entry), e.text()),
          Text.of("plugins.contract.invalid.hint"));
      String name = entry.substring(ContractFile.FOLDER.length(), entry.length() - JSON.length());
      unreadable.put(ContractFile.shown(name), problems.getLast());
    }
  }

  private void reportTooLarge(Path jar) {
    report(
        place(jar),
        Text.of("plugins.jar.too-large", MOST_MEBIBYTES, MOST_ACTIONS),
        Text.of("plugins.jar.too-large.hint"));
  }

  private void report(Place place, Text message, Text hint) {
    problems.add(Problem.error(RunbookError.OWN_ACTION_INVALID, place, message).withHint(hint));
  }
}
