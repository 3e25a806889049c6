package dev.tasuki.activities.aws.sdk;

import dev.tasuki.catalogue.aws.operation.AwsService;
import dev.tasuki.catalogue.aws.operation.SdkJars;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import software.amazon.awssdk.core.SdkClient;

/**
 * Opens the jar of a service when its first class is needed. On the class path, each JVM would read
 * the directories of a hundred large jars at its start, and keep them in its heap.
 */
final class ServiceJars extends URLClassLoader {
  private static final Pattern OF_SERVICE =
      Pattern.compile("software\\.amazon\\.awssdk\\.services\\.([a-z0-9]+)\\..+");
  private static final ServiceJars LOADER;

  static {
    registerAsParallelCapable();
    LOADER = new ServiceJars();
  }

  private ServiceJars() {
    super("aws-services", new URL[0], SdkClient.class.getClassLoader());
  }

  /**
   * A class of a service, by its name below the service's package.
   *
   * <p>In {@code loadClass} a virtual thread can lose its carrier while it holds a class's lock.
   * Threads that need the class then wait on all carriers, for ever. In {@code forName} it cannot.
   */
  static Class<?> load(AwsService service, String name) {
    try {
      return Class.forName(service.metadata().sdkPackage() + "." + name, false, LOADER);
    } catch (ClassNotFoundException e) {
      throw new RunbookException(
          RunbookError.TOOL_MISSING, Text.of("aws.no-jar", service.name()), e);
    }
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    Matcher service = OF_SERVICE.matcher(name);
    if (service.matches()) {
      try {
        // Has no effect the second time.
        addURL(SdkJars.installed().orElseThrow().ofModule(service.group(1)).toUri().toURL());
      } catch (MalformedURLException e) {
        throw new ClassNotFoundException(name, e);
      }
    }
    return super.findClass(name);
  }
}
