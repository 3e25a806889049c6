package dev.tasuki.sandbox.aws;

import com.google.common.base.Suppliers;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.sandbox.aws.wire.WireModels;
import dev.tasuki.sandbox.process.MotoServer;
import dev.tasuki.sandbox.tools.Tools;
import dev.tasuki.sandbox.tools.ToolsCache;
import java.net.URI;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.Supplier;

/** Fakes for tests. All of one JVM share the models and one moto, which ends with the JVM. */
public final class FakeAwsSetup {
  /** Of {@code setup} and {@link FakeAws#call}. */
  public static final String REGION = "ap-northeast-1";

  private static final Path HOME = Path.of(System.getProperty("tasuki.home", ".."));
  private static final Supplier<Tools> TOOLS =
      Suppliers.memoize(
          () -> new ToolsCache(HOME, System.getenv(), line -> {}, Locale.ENGLISH).fetch());
  private static final Supplier<WireModels> MODELS =
      Suppliers.memoize(() -> WireModels.of(TOOLS.get()));
  private static final Supplier<URI> MOTO = Suppliers.memoize(FakeAwsSetup::startMoto);

  private FakeAwsSetup() {}

  public static Tools tools() {
    return TOOLS.get();
  }

  public static WireModels models() {
    return MODELS.get();
  }

  public static FakeAws alone() {
    return FakeAws.alone(models(), REGION);
  }

  /** moto keeps what other tests made: use names of your own. */
  public static FakeAws beforeMoto() {
    return FakeAws.start(0, models(), MOTO.get(), REGION);
  }

  private static URI startMoto() {
    int port = Ports.free();
    MotoServer.start(
        TOOLS.get().python(), port, HOME.resolve("sandbox/target/moto-" + port + ".log"));
    return URI.create("http://127.0.0.1:" + port);
  }
}
