package dev.tasuki.activities.git;

import dev.tasuki.activities.outbound.OutboundHttp;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URL;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import javax.net.ssl.HostnameVerifier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.TrustManager;
import org.eclipse.jgit.transport.http.HttpConnection;
import org.jspecify.annotations.Nullable;

/** Collects a request of JGit, and sends it when JGit first asks for the answer. */
final class BufferedConnection implements HttpConnection {
  private final URL url;
  private final Function<BufferedConnection, OutboundHttp.Bytes> sending;
  private final Map<String, String> headers = new HashMap<>();
  private final ByteArrayOutputStream body = new ByteArrayOutputStream();
  private String method = "GET";
  private OutboundHttp.@Nullable Bytes answer;

  BufferedConnection(URL url, Function<BufferedConnection, OutboundHttp.Bytes> sending) {
    this.url = url;
    this.sending = sending;
  }

  byte[] body() {
    return body.toByteArray();
  }

  Optional<String> requestHeader(String name) {
    return Optional.ofNullable(headers.get(name));
  }

  private OutboundHttp.Bytes answer() {
    if (answer == null) {
      answer = sending.apply(this);
    }
    return answer;
  }

  @Override
  public URL getURL() {
    return url;
  }

  @Override
  public String getRequestMethod() {
    return method;
  }

  @Override
  public void setRequestMethod(String name) {
    method = name;
  }

  @Override
  public void setRequestProperty(String name, String value) {
    headers.put(name, value);
  }

  @Override
  public OutputStream getOutputStream() {
    return body;
  }

  @Override
  public int getResponseCode() {
    return answer().status();
  }

  @Override
  public String getResponseMessage() {
    return "";
  }

  @Override
  public Map<String, List<String>> getHeaderFields() {
    return answer().headers().toMultimap();
  }

  @Override
  public List<String> getHeaderFields(String name) {
    return answer().headers().values(name);
  }

  @Override
  public @Nullable String getHeaderField(String name) {
    return answer().headers().get(name);
  }

  @Override
  public @Nullable String getContentType() {
    return getHeaderField("Content-Type");
  }

  @Override
  public int getContentLength() {
    return answer().body().size();
  }

  @Override
  public InputStream getInputStream() {
    return new ByteArrayInputStream(answer().body().toByteArray());
  }

  @Override
  public boolean usingProxy() {
    return false;
  }

  // The client of the named system decides all of the following.

  @Override
  public void connect() {}

  @Override
  public void setUseCaches(boolean use) {}

  @Override
  public void setConnectTimeout(int milliseconds) {}

  @Override
  public void setReadTimeout(int milliseconds) {}

  @Override
  public void setInstanceFollowRedirects(boolean follow) {}

  @Override
  public void setDoOutput(boolean output) {}

  @Override
  public void setFixedLengthStreamingMode(int length) {}

  @Override
  public void setChunkedStreamingMode(int length) {}

  @Override
  public void configure(KeyManager[] keys, TrustManager[] trust, SecureRandom random) {}

  @Override
  public void setHostnameVerifier(HostnameVerifier verifier) {}
}
