package dev.tasuki.activities.systems.service;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An HTTP server behind a Service, written as {@code NAMESPACE/NAME:PORT/PREFIX}.
 *
 * @param prefix its route prefix, with a leading slash; empty if it has none
 */
public record ServiceAddress(String namespace, String name, int port, String prefix) {
  private static final Pattern FORM =
      Pattern.compile("([-a-z0-9]+)/([-a-z0-9]+):([0-9]{1,5})((?:/[-\\w]+)*)");

  /** Returns empty if the text has another form. */
  public static Optional<ServiceAddress> parse(String text) {
    Matcher parts = FORM.matcher(text);
    return parts.matches()
        ? Optional.of(
            new ServiceAddress(
                parts.group(1), parts.group(2), Integer.parseInt(parts.group(3)), parts.group(4)))
        : Optional.empty();
  }

  /** Its name in the cluster's DNS. A pod's search path adds the cluster's domain. */
  String host() {
    return name + "." + namespace + ".svc";
  }

  @Override
  public String toString() {
    return namespace + "/" + name + ":" + port + prefix;
  }
}
