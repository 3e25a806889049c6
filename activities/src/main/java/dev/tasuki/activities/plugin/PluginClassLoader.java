package dev.tasuki.activities.plugin;

import dev.tasuki.configuration.plugin.PluginFolder;
import dev.tasuki.sdk.Action;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Objects;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sees the JDK, the worker's SDK and one jar. A {@code URLClassLoader} would also follow the
 * manifest's {@code Class-Path} to code that the digest does not cover.
 */
final class PluginClassLoader extends ClassLoader implements AutoCloseable {
  private static final String SDK = Action.class.getPackageName() + ".";

  static {
    registerAsParallelCapable();
  }

  private final JarFile jar;
  private final Attributes manifest;
  private final ProtectionDomain domain;

  private PluginClassLoader(Path original, JarFile jar) throws IOException {
    super(original.getFileName().toString(), getPlatformClassLoader());
    this.jar = jar;
    this.manifest =
        Objects.requireNonNullElseGet(jar.getManifest(), Manifest::new).getMainAttributes();
    this.domain =
        new ProtectionDomain(new CodeSource(original.toUri().toURL(), (CodeSigner[]) null), null);
  }

  /**
   * Opens a private copy of a jar. The copy is unlinked at once, so nothing can replace it, and a
   * killed worker leaves no file behind.
   *
   * @throws RunbookException if the jar cannot be copied, or no longer has this digest
   */
  static PluginClassLoader open(Path file, String digest, Path temporary) {
    try {
      Path copy = Files.createTempFile(temporary, "tasuki-plugin", ".jar");
      try {
        try (OutputStream out = Files.newOutputStream(copy)) {
          Files.copy(file, out);
        }
        if (!PluginFolder.digest(copy).equals(digest)) {
          throw ActionFailures.broken(Text.of("plugin-code.replaced"));
        }
        // Signatures are not verified, because those of shaded libraries never match.
        return new PluginClassLoader(
            file, new JarFile(copy.toFile(), false, JarFile.OPEN_READ, Runtime.version()));
      } finally {
        Files.delete(copy);
      }
    } catch (IOException e) {
      throw ActionFailures.broken(
          Text.of("plugin-code.not-copied", temporary, CauseText.ofFile(e)));
    }
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    if (name.startsWith(SDK)) {
      return Class.forName(name, false, Action.class.getClassLoader());
    }
    try (InputStream in = read(name.replace('.', '/') + ".class")) {
      byte[] bytes = in.readAllBytes();
      definePackageOf(name);
      return defineClass(name, bytes, 0, bytes.length, domain);
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }

  /** Libraries read their version from their package. */
  private synchronized void definePackageOf(String className) {
    String name = className.substring(0, Math.max(0, className.lastIndexOf('.')));
    if (getDefinedPackage(name) == null) {
      definePackage(
          name,
          null,
          null,
          null,
          manifest.getValue(Attributes.Name.IMPLEMENTATION_TITLE),
          manifest.getValue(Attributes.Name.IMPLEMENTATION_VERSION),
          manifest.getValue(Attributes.Name.IMPLEMENTATION_VENDOR),
          null);
    }
  }

  @Override
  protected @Nullable URL findResource(String name) {
    if (jar.getJarEntry(name) == null) {
      return null;
    }
    try {
      return URL.of(new URI("tasuki-plugin", null, "/" + name, null), new Resources());
    } catch (URISyntaxException | MalformedURLException e) {
      throw new IllegalArgumentException("the resource " + name + " has no URL", e);
    }
  }

  @Override
  protected Enumeration<URL> findResources(String name) {
    return Collections.enumeration(Stream.ofNullable(findResource(name)).toList());
  }

  private InputStream read(String name) throws IOException {
    JarEntry entry = jar.getJarEntry(name);
    if (entry == null) {
      throw new FileNotFoundException(name);
    }
    return jar.getInputStream(entry);
  }

  @Override
  public void close() {
    try {
      jar.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private final class Resources extends URLStreamHandler {
    @Override
    protected URLConnection openConnection(URL resource) {
      return new URLConnection(resource) {
        @Override
        public void connect() {
          connected = true;
        }

        @Override
        public InputStream getInputStream() throws IOException {
          return read(URI.create(resource.toString()).getPath().substring(1));
        }
      };
    }
  }
}
