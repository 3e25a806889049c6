package dev.tasuki.catalogue;

import dev.tasuki.catalogue.declared.ActionOrigin;
import dev.tasuki.catalogue.declared.ContractFile;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The catalogue that Tasuki ships: every public constant of type {@link ActionContract} in a
 * top-level class of the packages below this one, and the contract files of the module {@code
 * bundled-actions}. Only these two jars are read, so nothing else on the class path can add an
 * action.
 */
public final class StandardCatalogue {
  private static final String FOLDER = "dev/tasuki/catalogue/";
  private static final String CONTRACT_FILES = "META-INF/tasuki/actions/";
  private static final String BUNDLED_PACKAGE = "dev.tasuki.bundled.package-info";
  private static final String SUFFIX = ".class";
  private static final Catalogue CATALOGUE = Catalogue.of(contracts());

  private StandardCatalogue() {}

  public static Catalogue get() {
    return CATALOGUE;
  }

  private static List<ActionContract<?, ?>> contracts() {
    List<ActionContract<?, ?>> contracts = new ArrayList<>();
    try {
      contracts.addAll(bundledContracts());
      for (String file : files(homeOf(StandardCatalogue.class), FOLDER)) {
        if (mayHoldContracts(file)) {
          String name = file.substring(0, file.length() - SUFFIX.length()).replace('/', '.');
          ClassLoader loader = StandardCatalogue.class.getClassLoader();
          for (Field field : Class.forName(name, false, loader).getFields()) {
            if (field.getType() == ActionContract.class) {
              contracts.add((ActionContract<?, ?>) field.get(null));
            }
          }
        }
      }
    } catch (IOException | URISyntaxException | ReflectiveOperationException e) {
      throw new IllegalStateException("the jar of the catalogue cannot be read; install anew", e);
    }
    return contracts;
  }

  private static boolean mayHoldContracts(String file) {
    return file.endsWith(SUFFIX)
        && file.indexOf('/', FOLDER.length()) > 0
        && file.indexOf('$') < 0
        && !file.endsWith("package-info.class");
  }

  /** Reads them as data, so that only a worker loads the classes of these actions. */
  private static List<ActionContract<?, ?>> bundledContracts()
      throws IOException, URISyntaxException, ClassNotFoundException {
    Path home = homeOf(Class.forName(BUNDLED_PACKAGE));
    List<ActionContract<?, ?>> contracts = new ArrayList<>();
    for (String file : files(home, CONTRACT_FILES)) {
      if (file.endsWith(".json")) {
        contracts.add(ContractFile.read(read(home, file), ActionOrigin.Bundled::new).contract());
      }
    }
    return contracts;
  }

  /** The jar of a class, or the folder of classes in a build. */
  private static Path homeOf(Class<?> type) throws URISyntaxException {
    return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
  }

  /** They are sorted, so that every start is alike. */
  private static List<String> files(Path home, String folder) throws IOException {
    if (Files.isDirectory(home)) {
      try (Stream<Path> files = Files.walk(home.resolve(folder))) {
        return files
            .map(file -> home.relativize(file).toString().replace(File.separatorChar, '/'))
            .sorted()
            .toList();
      }
    }
    try (ZipFile jar = new ZipFile(home.toFile())) {
      return jar.stream()
          .map(ZipEntry::getName)
          .filter(name -> name.startsWith(folder))
          .sorted()
          .toList();
    }
  }

  private static byte[] read(Path home, String file) throws IOException {
    if (Files.isDirectory(home)) {
      return Files.readAllBytes(home.resolve(file));
    }
    try (ZipFile jar = new ZipFile(home.toFile())) {
      return jar.getInputStream(jar.getEntry(file)).readAllBytes();
    }
  }
}
