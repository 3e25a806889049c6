package dev.tasuki.journal.aws;

import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.outbound.OutboundSettings;
import javax.net.ssl.TrustManager;
import org.apache.http.HttpHost;
import org.apache.http.HttpRequest;
import org.apache.http.auth.AuthScope;
import org.apache.http.auth.Credentials;
import org.apache.http.auth.UsernamePasswordCredentials;
import org.apache.http.impl.client.BasicCredentialsProvider;
import org.apache.http.impl.conn.DefaultRoutePlanner;
import org.apache.http.impl.conn.DefaultSchemePortResolver;
import org.apache.http.protocol.HttpContext;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpService;
import software.amazon.awssdk.http.apache.ApacheHttpClient;
import software.amazon.awssdk.http.apache.ProxyConfiguration;

/** Makes the HTTP clients and the default credentials of the AWS SDK, as {@link Outbound} says. */
public final class AwsHttp {
  private AwsHttp() {}

  /** For {@code httpClientBuilder} of a service's client; the caller adds its time limits. */
  public static ApacheHttpClient.Builder builder(Outbound outbound) {
    ApacheHttpClient.Builder builder = ApacheHttpClient.builder();
    if (outbound.settings().certificateAuthority().isPresent()) {
      builder.tlsTrustManagersProvider(() -> new TrustManager[] {outbound.trust()});
    }
    if (outbound.choosesProxy()) {
      builder
          .proxyConfiguration(
              ProxyConfiguration.builder()
                  .useSystemPropertyValues(false)
                  .useEnvironmentVariableValues(false)
                  .build())
          .httpRoutePlanner(new Routes(outbound))
          .credentialsProvider(new LoginAtProxy(outbound));
    }
    return builder;
  }

  /**
   * The SDK's default chain; the caller closes it. It asks STS and SSO through the proxy, and the
   * endpoints of an instance, a container or EKS Pod Identity always directly.
   */
  public static DefaultCredentialsProvider defaultCredentials(Outbound outbound) {
    ForCredentials.outbound = outbound;
    System.setProperty(
        SdkSystemSetting.SYNC_HTTP_SERVICE_IMPL.property(), ForCredentials.class.getName());
    return DefaultCredentialsProvider.builder().build();
  }

  /**
   * The chain builds clients of its own for a web identity, a profile's role and SSO. It accepts no
   * HTTP client for them, only the name of a class for the whole process.
   */
  public static final class ForCredentials implements SdkHttpService {
    private static volatile Outbound outbound = Outbound.UNSET;

    @Override
    public SdkHttpClient.Builder<?> createHttpClientBuilder() {
      return builder(outbound);
    }
  }

  private static final class Routes extends DefaultRoutePlanner {
    private final Outbound outbound;

    Routes(Outbound outbound) {
      super(DefaultSchemePortResolver.INSTANCE);
      this.outbound = outbound;
    }

    @Override
    protected @Nullable HttpHost determineProxy(
        HttpHost target, HttpRequest request, HttpContext context) {
      int usualPort = target.getSchemeName().equals("https") ? 443 : 80;
      return outbound
          .proxyFor(target.getHostName(), target.getPort() > 0 ? target.getPort() : usualPort)
          .map(proxy -> new HttpHost(proxy.host(), proxy.port()))
          .orElse(null);
    }
  }

  /** Answers the proxy's challenge, and that of no server. */
  private static final class LoginAtProxy extends BasicCredentialsProvider {
    private final Outbound outbound;

    LoginAtProxy(Outbound outbound) {
      this.outbound = outbound;
    }

    @Override
    public @Nullable Credentials getCredentials(AuthScope asking) {
      if (!(outbound.settings().proxy() instanceof OutboundSettings.Through through)
          || !through.proxy().host().equalsIgnoreCase(asking.getHost())
          || through.proxy().port() != asking.getPort()) {
        return null;
      }
      return outbound
          .proxyLogin()
          .map(
              as -> new UsernamePasswordCredentials(as.getUserName(), new String(as.getPassword())))
          .orElse(null);
    }
  }
}
