package dev.tasuki.activities.probe;

import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.catalogue.probe.DnsLookup;
import dev.tasuki.catalogue.probe.DnsLookup.Input;
import dev.tasuki.catalogue.probe.DnsLookup.Output;
import dev.tasuki.configuration.systems.ProbeSettings;
import dev.tasuki.values.altered.AlterationLog;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.ResolverConfig;
import org.xbill.DNS.ReverseMap;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.TextParseException;
import org.xbill.DNS.Type;

/** Asks the servers of a resolver in turn, until one knows. No cache and no search list is used. */
public record DnsLookupHandler(ProbeSettings settings) implements ReadingHandler<Input, Output> {
  private static final Duration EACH = Duration.ofSeconds(3);
  private static final int TRIES = 3;
  private static final int MOST_RECORDS = 50;

  @Override
  public Output read(Input input, Attempt attempt) {
    Record question = Record.newRecord(name(input), Type.value(input.type().name()), DClass.IN);
    List<InetSocketAddress> servers = servers(input.resolver());
    Output last = nothing("", "");
    // A single server is asked again, since datagrams get lost.
    for (int i = 0; i < TRIES; i++) {
      InetSocketAddress server = servers.get(i % servers.size());
      SimpleResolver resolver = new SimpleResolver(server);
      resolver.setTimeout(EACH);
      try {
        Message answer = resolver.send(Message.newQuery(question));
        last =
            output(
                answer,
                question.getType(),
                HostAndPort.fromParts(server.getAddress().getHostAddress(), server.getPort())
                    .toString());
        if (answer.getRcode() == Rcode.NOERROR || answer.getRcode() == Rcode.NXDOMAIN) {
          break;
        }
      } catch (IOException e) {
        last = last.resolver().isEmpty() ? nothing(ProbeText.error(e, ""), "") : last;
      }
    }
    return last;
  }

  private List<InetSocketAddress> servers(String name) {
    List<InetSocketAddress> named = settings.resolvers().get(name.isEmpty() ? "default" : name);
    if (named == null && !name.isEmpty()) {
      throw new RunbookException(
          RunbookError.TARGET_UNCONFIGURED, Text.of("dns.no-resolver", name));
    }
    return named == null ? ResolverConfig.getCurrentConfig().servers() : named;
  }

  private static Name name(Input input) {
    try {
      return input.type() == DnsLookup.Type.PTR && InetAddresses.isInetAddress(input.name())
          ? ReverseMap.fromAddress(InetAddress.ofLiteral(input.name()))
          : Name.fromString(input.name(), Name.root);
    } catch (TextParseException e) {
      throw new RunbookException(
          RunbookError.INPUT_INVALID, Text.of("dns.bad-name", input.name()), e);
    }
  }

  private static Output output(Message answer, int type, String server) {
    List<Record> all = answer.getSection(Section.ANSWER);
    List<String> records =
        all.stream()
            .filter(one -> one.getType() == type)
            .map(DnsLookupHandler::text)
            .sorted()
            .collect(AlterationLog.atMost(MOST_RECORDS));
    List<String> aliases =
        all.stream()
            .filter(CNAMERecord.class::isInstance)
            .map(DnsLookupHandler::text)
            .collect(AlterationLog.atMost(MOST_RECORDS));
    String why = answer.getRcode() == Rcode.NOERROR ? "NODATA" : Rcode.string(answer.getRcode());
    return new Output(
        !records.isEmpty(),
        records,
        all.stream().mapToLong(Record::getTTL).min().orElse(0),
        records.isEmpty() ? why : "",
        server,
        aliases);
  }

  private static String text(Record one) {
    return ProbeText.line(
        switch (one) {
          case TXTRecord text -> String.join("", text.getStrings(false));
          case AAAARecord address -> InetAddresses.toAddrString(address.getAddress());
          case Record other -> other.rdataToString().replaceFirst("(?<=\\w)\\.$", "");
        });
  }

  private static Output nothing(String why, String server) {
    return new Output(false, List.of(), 0, why, server, List.of());
  }
}
