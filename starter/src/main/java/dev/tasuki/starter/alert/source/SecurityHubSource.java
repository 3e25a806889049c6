package dev.tasuki.starter.alert.source;

import dev.tasuki.starter.alert.sender.AlertDelivery;
import dev.tasuki.starter.alert.sender.PostedJson;
import java.time.Instant;

/** Findings of Security Hub, in ASFF or OCSF. The updates of a finding are the same alert. */
final class SecurityHubSource implements AlertSource {
  static final String SOURCE = "aws.securityhub";

  @Override
  public AlertBatch read(AlertDelivery post) {
    PostedJson event = post.json();
    PostedJson detail = EventBridgeSource.detailOf(SOURCE, event);
    if (detail.items("/findings").isEmpty()) {
      throw detail.unexpected("/findings", "[…]");
    }
    AlertBatch.Gathering alerts = new AlertBatch.Gathering();
    detail.items("/findings").forEach(finding -> alerts.add(() -> alert(finding, event)));
    return alerts.done(0);
  }

  private static AlertBuilder alert(PostedJson finding, PostedJson event) {
    boolean ocsf = finding.has("/finding_info");
    String id = finding.required(ocsf ? "/finding_info/uid" : "/Id");
    String title = finding.required(ocsf ? "/finding_info/title" : "/Title");
    String account = finding.required(ocsf ? "/cloud/account/uid" : "/AwsAccountId");
    // The event may come from the region that aggregates the findings.
    String region = finding.text("/Region", "/Resources/0/Region", "/cloud/region");
    String product = finding.text("/ProductArn", "/metadata/product/uid");
    Instant created =
        PostedJson.parseTime(finding.text("/CreatedAt", "/finding_info/created_time"))
            .orElseGet(() -> event.time("/time"));
    return VulnerabilityLabels.addTo(
            new AlertBuilder("securityhub", title, String.join("/", account, product, id), created),
            finding)
        .oneEpisode()
        .status(VulnerabilityLabels.isOpen(finding) ? Alert.Status.FIRING : Alert.Status.RESOLVED)
        .atAws(
            account,
            region.isEmpty() ? event.text("/region") : region,
            VulnerabilityLabels.resources(finding).stream().map(VulnerabilityLabels::id).toList())
        .label("source", SOURCE)
        .label("severity", VulnerabilityLabels.severity(finding))
        .label("findingId", id)
        .label("product", finding.text("/ProductName", "/metadata/product/name"))
        .label("type", finding.text("/Types/0", "/class_name"))
        .label("sample", finding.text("/Sample"))
        .annotation("summary", title)
        .annotation("description", finding.text("/Description", "/finding_info/desc"))
        .detail(finding);
  }
}
