package dev.tasuki.e2e.outbound;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.harness.TestTools;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.sandbox.tools.ToolsCache;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** Debian's tinyproxy with a login, and TLS by a private authority for the fakes behind it. */
public final class CompanyProxy implements AutoCloseable {
  public static final String USER = "tasuki";
  public static final String PASSWORD = "pr0xy-passw0rd";

  private static final String STORE_PASSWORD = "of-a-test";

  private final Path folder;
  private final boolean named;
  private final int port = Ports.free();
  private final Pipes pipes = new Pipes();
  private final Map<String, String> places = new TreeMap<>();
  private final SSLContext tls;
  private final ChildProcess process;

  /**
   * Starts it.
   *
   * @param names of servers that it alone resolves, which needs a mount namespace; with none, every
   *     server is 127.0.0.1
   */
  public CompanyProxy(Path folder, List<String> names)
      throws IOException, GeneralSecurityException {
    this.folder = folder;
    this.named = !names.isEmpty();
    this.tls = certificate(names);
    Path settings =
        Files.writeString(
            folder.resolve("tinyproxy.conf"),
            "Listen 127.0.0.1\nPort %d\nBasicAuth %s %s\nLogLevel Info\nMaxClients 500\nTimeout 600\n"
                .formatted(port, USER, PASSWORD));
    List<String> command = new ArrayList<>();
    if (named) {
      Path hosts =
          Files.writeString(
              folder.resolve("hosts"),
              names.stream()
                  .map(name -> "127.0.0.1 " + host(name) + "\n")
                  .collect(Collectors.joining()));
      command.addAll(
          List.of(
              "unshare",
              "-rm",
              "sh",
              "-c",
              "mount --bind \"$0\" /etc/hosts && exec \"$@\"",
              hosts.toString()));
    }
    Path program =
        TestTools.fetchTinyproxy(
            new ToolsCache(
                Path.of(System.getProperty("tasuki.home", "../..")).toAbsolutePath(),
                System.getenv(),
                System.out::println,
                Locale.ENGLISH));
    command.addAll(List.of(program.toString(), "-d", "-c", settings.toString()));
    this.process =
        ChildProcess.start(
                new ChildProcess.Launch(
                    "tinyproxy", command, new TreeMap<>(), folder.resolve("proxy.log")))
            .awaitReady(Duration.ofMinutes(1), () -> log().contains("Accepting connections"));
  }

  private SSLContext certificate(List<String> names) throws IOException, GeneralSecurityException {
    keytool("-alias authority -dname CN=authority -ext bc:c");
    keytool(
        "-alias server -dname CN=server -signer authority -ext san=ip:127.0.0.1"
            + names.stream().map(name -> ",dns:" + host(name)).collect(Collectors.joining()));
    KeyStore store =
        KeyStore.getInstance(folder.resolve("keys").toFile(), STORE_PASSWORD.toCharArray());
    Files.writeString(
        authority(),
        "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n"
            .formatted(
                Base64.getMimeEncoder()
                    .encodeToString(store.getCertificate("authority").getEncoded())));
    store.deleteEntry("authority");
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, STORE_PASSWORD.toCharArray());
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), null, null);
    return context;
  }

  private void keytool(String arguments) {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin/keytool").toString(),
                "-keystore",
                folder.resolve("keys").toString()));
    command.addAll(
        List.of(
            ("-J-XX:TieredStopAtLevel=1 -genkeypair -keyalg EC -storepass "
                    + STORE_PASSWORD
                    + " "
                    + arguments)
                .split(" ", -1)));
    var _ = ProgramOutput.of(command).ofSuccess();
  }

  private String host(String name) {
    return named ? name + ".corp.test" : "127.0.0.1";
  }

  public int port() {
    return port;
  }

  /** The PEM file of the private authority. */
  public Path authority() {
    return folder.resolve("authority.pem");
  }

  /** The variables that send a process through it, as {@code outbound} of tasuki.yml would. */
  public Map<String, String> variables(String password) {
    return Map.of(
        "TASUKI_OUTBOUND_PROXY",
        "http://127.0.0.1:" + port,
        "TASUKI_OUTBOUND_PROXY_USER",
        USER,
        "TASUKI_OUTBOUND_PROXY_PASSWORD",
        "env:PROXY_PASSWORD",
        "TASUKI_OUTBOUND_NO_PROXY",
        "",
        "PROXY_PASSWORD",
        password,
        "TASUKI_OUTBOUND_CERTIFICATE_AUTHORITY",
        authority().toString());
  }

  /** Offers a port of this machine as it is; {@code host:port}. */
  public String plain(String name, int local) {
    places.put(name, host(name) + ":" + local);
    return host(name) + ":" + local;
  }

  /** Offers the server of a local URL with TLS, on a port of its own; {@code https://host:port}. */
  public String https(String name, String localUrl) throws IOException {
    return "https://" + plain(name, pipes.withTls(tls, URI.create(localUrl).getPort()));
  }

  /** The names of the servers to which it has opened a tunnel. It does so only after a login. */
  public List<String> tunnelled() {
    String log = log();
    return places.entrySet().stream()
        .filter(place -> log.contains("opening connection to " + place.getValue() + "\n"))
        .map(Map.Entry::getKey)
        .toList();
  }

  public String log() {
    try {
      return Files.readString(folder.resolve("proxy.log"), ISO_8859_1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() throws IOException {
    process.close();
    pipes.close();
  }
}
