package dev.tasuki.activities.gitops.render.program;

import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.activities.outbound.OutboundHttp;
import dev.tasuki.activities.outbound.SystemClient;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.values.error.RunbookError;
import java.util.Optional;
import okhttp3.HttpUrl;

/** What {@code doctor} asks a system of the kind {@code helm}. */
public final class ChartServerCheck {
  private ChartServerCheck() {}

  /**
   * Reads the system's index, or asks its registry whether it is one.
   *
   * @return false if nothing can be read without a chart's name, as in a registry with a login
   */
  public static boolean reads(SystemClient client) throws NotRendered {
    ChartServer server = new ChartServer(client);
    try {
      if (client.system().has("registry")) {
        return askRegistry(server).status() != 401;
      }
      var _ = ChartIndex.fetch(server, server.home());
      return true;
    } catch (SystemFailure e) {
      if (e.is(RunbookError.TARGET_NOT_FOUND)) {
        return false;
      }
      throw e;
    } catch (NotRendered noIndex) {
      if (isPlainRegistry(server)) {
        return false;
      }
      throw noIndex;
    }
  }

  /** A registry without TLS is declared as a repository is. */
  private static boolean isPlainRegistry(ChartServer server) {
    try {
      return !server.home().isHttps()
          && askRegistry(server).headers().get("Docker-Distribution-Api-Version") != null;
    } catch (NotRendered | SystemFailure noRegistry) {
      return false;
    }
  }

  private static OutboundHttp.Bytes askRegistry(ChartServer server) throws NotRendered {
    HttpUrl api = server.home().newBuilder().encodedPath("/v2/").build();
    return server.get(api, "application/json", Optional.empty(), 1);
  }
}
