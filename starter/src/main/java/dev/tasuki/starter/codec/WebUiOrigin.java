package dev.tasuki.starter.codec;

import dev.tasuki.configuration.TasukiConfiguration;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Lets pages of Temporal's Web UI, and no others, post to the starter from a browser. */
public final class WebUiOrigin {
  private static final String CORS = "micronaut.server.cors.";
  private static final String UI = CORS + "configurations.temporal-ui.";

  private WebUiOrigin() {}

  /** For Micronaut; none where there is nothing to decode. */
  public static Map<String, Object> properties(TasukiConfiguration configuration) {
    if (configuration.keys().history().isEmpty()) {
      return Map.of();
    }
    URI ui = URI.create(configuration.links().temporalUi());
    boolean usualPort =
        ui.getPort() < 0 || ui.getPort() == (ui.getScheme().equals("https") ? 443 : 80);
    String origin = ui.getScheme() + "://" + ui.getHost() + (usualPort ? "" : ":" + ui.getPort());
    return Map.of(
        CORS + "enabled", true,
        UI + "allowed-origins", List.of(origin.toLowerCase(Locale.ROOT)),
        UI + "allowed-methods", List.of("POST"),
        UI + "allowed-headers",
            List.of("authorization", "authorization-extras", "content-type", "x-namespace"),
        UI + "allow-credentials", false);
  }
}
