package dev.tasuki.configuration.alert;

import java.util.Map;

/**
 * How a sender of alerts signs a post.
 *
 * @param header holds one or more signatures
 * @param algorithm {@code sha1}, {@code sha256} or {@code sha512}
 * @param encoding {@code hex} or {@code base64}
 * @param prefix stands before each signature
 * @param signed what is signed: text with {@link #BODY}, {@link #TIMESTAMP} and {@link #ID}
 * @param timestampHeader empty if no time is signed
 * @param idHeader empty if no id is signed
 */
public record HmacForm(
    String header,
    String algorithm,
    String encoding,
    String prefix,
    String signed,
    String timestampHeader,
    String idHeader) {
  public static final String BODY = "{body}";
  public static final String TIMESTAMP = "{timestamp}";
  public static final String ID = "{id}";

  public static final HmacForm STANDARD_WEBHOOKS =
      new HmacForm(
          "webhook-signature",
          "sha256",
          "base64",
          "v1,",
          "{id}.{timestamp}.{body}",
          "webhook-timestamp",
          "webhook-id");

  /** A source of the same name signs so, unless tasuki.yml says otherwise. */
  static final Map<String, HmacForm> PRESETS =
      Map.of(
          "github", new HmacForm("X-Hub-Signature-256", "sha256", "hex", "sha256=", BODY, "", ""),
          "grafana",
              new HmacForm(
                  "X-Grafana-Alerting-Signature",
                  "sha256",
                  "hex",
                  "",
                  "{timestamp}:{body}",
                  "X-Grafana-Alerting-Timestamp",
                  ""),
          "pagerduty", new HmacForm("X-PagerDuty-Signature", "sha256", "hex", "v1=", BODY, "", ""),
          "standard-webhooks", STANDARD_WEBHOOKS);
}
