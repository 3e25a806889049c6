package dev.tasuki.catalogue.probe;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Patterns;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.TypeName;
import java.time.Instant;
import java.util.List;

/**
 * {@code tls.inspect}: one TLS handshake; nothing is sent over it. A certificate that is not
 * trusted is an answer.
 */
public final class InspectTls {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("tls.inspect", Input.class, Output.class)
          .summary("Inspects the certificate that an address presents.")
          .integration("egress: addresses that tasuki.yml allows")
          .manual(
              "openssl s_client -connect ${input.host}:${input.port} </dev/null | openssl x509 -noout -dates -serial -issuer")
          .build();

  private InspectTls() {}

  public record Input(
      @SameAs(TcpProbe.Input.class) String host,
      @Describe(value = "The port.", example = "443")
          @Preset("443")
          @Bounds(min = "1", max = "65535")
          long port,
      @Describe(
              value = "The name to ask for and to expect; left out, `host`.",
              example = "shop.example.com")
          @Preset("")
          @Bounds(pattern = "(" + Patterns.HOST + ")?")
          String serverName) {}

  @TypeName("probe.InspectTls.Output")
  public record Output(
      @Describe(value = "It is trusted, is for this name, and has not ended.", example = "true")
          boolean ok,
      @Describe(
              value = "When it ends; the epoch if none was shown.",
              example = "2027-01-22T08:00:00Z")
          Instant notAfter,
      @Describe(value = "Its serial number, in hexadecimal digits.", example = "0a1b2c")
          @Bounds(max = "64")
          String serial,
      @Describe(value = "Who issued it.", example = "CN=Example CA") @Bounds(max = "512")
          String issuer,
      @Describe(value = "The names it is for.", example = "[ shop.example.com ]")
          @Bounds(max = "100")
          List<String> names,
      @Describe(
              value = "What is wrong with it; empty if nothing is.",
              example = "certificate has expired")
          @Bounds(max = "512")
          String error,
      @Describe(
              value = "Whole days until it ends; below 0 once it has, 0 if none was shown.",
              example = "28")
          long daysLeft,
      @Describe(
              value =
                  "Why a client refuses: `expired`, `not-yet-valid`, `wrong-name`, `self-signed`, `unknown-authority`, `incomplete-chain` or `no-handshake`.",
              example = "[ expired ]")
          @Bounds(max = "7")
          List<String> reasons,
      @Describe(
              value = "What the server showed, its own certificate first.",
              example = "[ { subject: CN=shop.example.com } ]")
          @Bounds(max = "10")
          List<ChainCertificate> chain,
      @Describe(value = "The version of TLS; empty if the handshake failed.", example = "TLSv1.3")
          @Bounds(max = "16")
          String protocol) {
    public Output {
      names = List.copyOf(names);
      reasons = List.copyOf(reasons);
      chain = List.copyOf(chain);
    }
  }

  @TypeName("probe.InspectTls.ChainCertificate")
  public record ChainCertificate(
      @Describe(value = "Whose it is.", example = "CN=shop.example.com") @Bounds(max = "512")
          String subject,
      @Describe(value = "Who issued it.", example = "CN=Example CA") @Bounds(max = "512")
          String issuer,
      @Describe(value = "When it ends.", example = "2027-01-22T08:00:00Z") Instant notAfter) {}
}
