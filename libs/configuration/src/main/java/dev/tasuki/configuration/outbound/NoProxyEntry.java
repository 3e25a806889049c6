package dev.tasuki.configuration.outbound;

import dev.tasuki.values.type.AddressRange;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One entry of {@code no-proxy} or {@code NO_PROXY}. As in curl and Go, no name is resolved. */
public sealed interface NoProxyEntry {
  /** The port of an entry that names none. */
  int ANY_PORT = 0;

  boolean matches(String host, int port);

  /** {@code *}. */
  record Everything() implements NoProxyEntry {
    @Override
    public boolean matches(String host, int port) {
      return true;
    }
  }

  /** A name and all names below it. */
  record Domain(String name, int onlyPort) implements NoProxyEntry {
    @Override
    public boolean matches(String host, int port) {
      return (onlyPort == ANY_PORT || onlyPort == port)
          && ("." + Hosts.plain(host)).endsWith("." + name);
    }
  }

  /** A range of addresses, or one address. */
  record Network(AddressRange range, int onlyPort) implements NoProxyEntry {
    @Override
    public boolean matches(String host, int port) {
      return (onlyPort == ANY_PORT || onlyPort == port)
          && Hosts.literal(host).filter(range::holds).isPresent();
    }
  }

  /** Absent if it has none of the usual forms. */
  static Optional<NoProxyEntry> parse(String written) {
    String text = written.strip();
    if (text.equals("*")) {
      return Optional.of(new Everything());
    }
    Matcher range = Pattern.compile("(.+)/(\\d{1,3})").matcher(text);
    if (range.matches()) {
      int bits = Integer.parseInt(range.group(2));
      return Hosts.literal(range.group(1))
          .filter(first -> bits <= AddressRange.width(first))
          .map(first -> new Network(new AddressRange(first, bits), ANY_PORT));
    }
    Matcher withPort = Pattern.compile("([^:]+|\\[.+]):(\\d{1,5})").matcher(text);
    String host = Hosts.plain(withPort.matches() ? withPort.group(1) : text);
    int port = withPort.matches() ? Integer.parseInt(withPort.group(2)) : ANY_PORT;
    return Hosts.literal(host)
        .<NoProxyEntry>map(
            address -> new Network(new AddressRange(address, AddressRange.width(address)), port))
        .or(() ->
            Optional.of(host.replaceFirst("^\\*?\\.", ""))
                .filter(name -> name.matches("[-\\w]+(\\.[-\\w]+)*"))
                .map(name -> new Domain(name, port)));
  }
}
