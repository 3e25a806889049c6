package dev.tasuki.catalogue;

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
 * top-level class of the packages below this one. Only this module's own jar is read, so nothing
 * else on the class path can add an action.
 */
public final class StandardCatalogue {
  private static final String FOLDER = "dev/tasuki/catalogue/";
  private static final String SUFFIX = ".class";
  private static final Catalogue CATALOGUE = Catalogue.of(contracts());

  private StandardCatalogue() {}

  public static Catalogue get() {
    return CATALOGUE;
  }

  private static List<ActionContract<?, ?>> contracts() {
    List<ActionContract<?, ?>> contracts = new ArrayList<>();
    try {
      for (String file : ownFiles()) {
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
    return file.startsWith(FOLDER)
        && file.endsWith(SUFFIX)
        && file.indexOf('/', FOLDER.length()) > 0
        && file.indexOf('$') < 0
        && !file.endsWith("package-info.class");
  }

  /** Of the jar, or of the folder of classes in a build; sorted, so that every start is alike. */
  private static List<String> ownFiles() throws IOException, URISyntaxException {
    Path home =
        Path.of(
            StandardCatalogue.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    if (Files.isDirectory(home)) {
      try (Stream<Path> files = Files.walk(home.resolve(FOLDER))) {
        return files
            .map(file -> home.relativize(file).toString().replace(File.separatorChar, '/'))
            .sorted()
            .toList();
      }
    }
    try (ZipFile jar = new ZipFile(home.toFile())) {
      return jar.stream().map(ZipEntry::getName).sorted().toList();
    }
  }
}
