package dev.tasuki.starter.webui;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.WebUi;
import io.micronaut.context.annotation.Requires;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.Map;

/** Marks beans that exist only while Temporal is embedded and the console is on. */
@Retention(RetentionPolicy.RUNTIME)
@Requires(property = WebUiServed.PROPERTY, value = "true")
public @interface WebUiServed {
  String PROPERTY = "tasuki-web-ui.served";

  /** What Micronaut needs to serve the Web UI. */
  final class Settings {
    /** The UI puts a run's details, of up to nine bytes a character, into a frame's address. */
    private static final int LONGEST_ADDRESS = 96 * 1024;

    private Settings() {}

    public static Map<String, Object> of(TasukiConfiguration configuration) {
      return WebUi.files(configuration).isPresent()
          ? Map.of(
              PROPERTY, true, "micronaut.server.netty.max-initial-line-length", LONGEST_ADDRESS)
          : Map.of();
    }
  }
}
