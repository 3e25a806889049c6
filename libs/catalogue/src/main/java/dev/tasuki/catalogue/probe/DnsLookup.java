package dev.tasuki.catalogue.probe;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.TypeName;
import java.util.List;

/**
 * {@code dns.lookup}: the records of a name, from the worker's resolver. A name without records is
 * an answer.
 */
public final class DnsLookup {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("dns.lookup", Input.class, Output.class)
          .summary("Resolves a DNS name.")
          .integration("egress: DNS")
          .manual("dig +short ${input.name} ${input.type}")
          .build();

  private DnsLookup() {}

  /** Types of records. */
  public enum Type {
    A,
    AAAA,
    CNAME,
    TXT,
    NS,
    SRV,
    MX,
    SOA,
    CAA,
    PTR
  }

  public record Input(
      @Describe(value = "The name.", example = "shop.example.com")
          @Bounds(pattern = "[A-Za-z0-9_]([-A-Za-z0-9_.]{0,251}[A-Za-z0-9])?")
          String name,
      @Describe(value = "Which records.", example = "A") @Preset("A") Type type,
      @Describe(
              value = "One of `probes.resolvers` in tasuki.yml; left out, the worker's.",
              example = "public")
          @Preset("")
          @Bounds(max = "63")
          String resolver) {}

  @TypeName("probe.DnsLookup.Output")
  public record Output(
      @Describe(value = "There are records.", example = "true") boolean found,
      @Describe(value = "The records, sorted.", example = "[ 203.0.113.17 ]") @Bounds(max = "50")
          List<String> records,
      @Describe(value = "The shortest time to live, in seconds.", example = "60") long ttlSeconds,
      @Describe(value = "Why nothing was found; empty if something was.", example = "NXDOMAIN")
          @Bounds(max = "512")
          String error,
      @Describe(value = "The server that answered; empty if none did.", example = "10.0.0.2:53")
          @Bounds(max = "64")
          String resolver,
      @Describe(
              value = "The names that CNAME records led to, in order.",
              example = "[ lb.example.com ]")
          @Bounds(max = "50")
          List<String> aliases) {
    public Output {
      records = List.copyOf(records);
      aliases = List.copyOf(aliases);
    }
  }
}
