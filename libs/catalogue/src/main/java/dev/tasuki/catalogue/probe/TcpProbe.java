package dev.tasuki.catalogue.probe;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Patterns;
import dev.tasuki.catalogue.TypeName;

/**
 * {@code tcp.probe}: checks whether a port accepts connections. A closed port is a normal result,
 * not an error.
 */
public final class TcpProbe {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("tcp.probe", Input.class, Output.class)
          .summary("Opens a TCP connection and closes it.")
          .integration("egress: addresses that tasuki.yml allows")
          .manual("nc -z -w 5 ${input.host} ${input.port}")
          .build();

  private TcpProbe() {}

  public record Input(
      @Describe(value = "Name or address.", example = "db.example.com")
          @Bounds(pattern = Patterns.HOST)
          String host,
      @Describe(value = "The port.", example = "5432") @Bounds(min = "1", max = "65535")
          long port) {}

  @TypeName("probe.TcpProbe.Output")
  public record Output(
      @Describe(value = "It was opened.", example = "true") boolean ok,
      @Describe(value = "How long that took, in milliseconds.", example = "3") long millis,
      @Describe(value = "Why not; empty if it was.", example = "connection refused")
          @Bounds(max = "512")
          String error) {}
}
