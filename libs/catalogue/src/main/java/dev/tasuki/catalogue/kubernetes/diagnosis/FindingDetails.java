package dev.tasuki.catalogue.kubernetes.diagnosis;

import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.values.message.BothLanguages;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.List;

/** What a diagnosis of AWS, or of the cluster's capacity, has found, in parts. */
@TypeName("FindingDetails")
public record FindingDetails(
    @Describe(
            value = "What users suffer; empty if nothing was measured.",
            example = "{ en: 240 requests failed with 5xx. }")
        @BothLanguages
        Text harm,
    @Describe(value = "The likeliest first.", example = "[ { object: orders } ]") @Bounds(max = "3")
        List<Cause> causes,
    @Describe(
            value = "The changes that CloudTrail lists, the latest first.",
            example = "[ { object: orders, by: taro, field: RebootDBInstance } ]")
        @Bounds(max = "5")
        List<Change> changes,
    @Describe(
            value = "What was seen and is not blamed.",
            example = "[ { en: AWS Health reports an issue in the region. } ]")
        @Bounds(max = "4")
        @BothLanguages
        List<Text> leads,
    @Describe(
            value = "What could not be checked, and why.",
            example = "[ { en: CloudTrail gave no answer. } ]")
        @Bounds(max = "6")
        @BothLanguages
        List<Text> unchecked) {
  public FindingDetails {
    causes = causes.stream().limit(3).toList();
    changes = changes.stream().limit(5).toList();
    leads = leads.stream().limit(4).toList();
    unchecked = unchecked.stream().limit(6).toList();
  }

  /** Empty texts are left out of the lists. */
  public static FindingDetails of(
      Text harm, List<Cause> causes, List<Change> changes, List<Text> leads, List<Text> unchecked) {
    return new FindingDetails(harm.rendered(), causes, changes, lines(leads), lines(unchecked));
  }

  private static List<Text> lines(List<Text> texts) {
    return texts.stream().filter(text -> !text.isEmpty()).map(Text::rendered).distinct().toList();
  }

  /** One cause. */
  @TypeName("FindingDetails.Cause")
  public record Cause(
      @Describe(value = "The namespace of the object; empty for none.", example = "shop")
          @Bounds(max = "63")
          String namespace,
      @Describe(value = "The resource or object at fault.", example = "orders") @Bounds(max = "255")
          String object,
      @Describe(
              value = "One sentence.",
              example = "{ en: The database orders is running out of storage. }")
          @BothLanguages
          Text summary,
      @Describe(
              value = "What shows it.",
              example = "[ { en: orders has 3 of 100 GiB of storage free. } ]")
          @Bounds(max = "4")
          @BothLanguages
          List<Text> evidence,
      @Describe(value = "What to check or do; may be empty.", example = "{ en: Stop bulk writes. }")
          @BothLanguages
          Text advice,
      @Describe(
              value = "The present value of what a fix would change; empty for none.",
              example = "100 GiB")
          @Bounds(max = "64")
          String before,
      @Describe(value = "Its new value.", example = "125 GiB") @Bounds(max = "64") String after) {
    public Cause {
      evidence = evidence.stream().limit(4).toList();
    }

    public static Cause of(String object, Text summary, List<Text> evidence, Text advice) {
      return new Cause(
          "",
          ShortText.of(object, 255),
          summary.rendered(),
          lines(evidence),
          advice.rendered(),
          "",
          "");
    }

    public Cause changing(String from, String to) {
      return new Cause(namespace, object, summary, evidence, advice, from, to);
    }

    public Cause within(String its) {
      return new Cause(its, object, summary, evidence, advice, before, after);
    }
  }

  /** A call that has changed a resource. */
  @TypeName("FindingDetails.Change")
  public record Change(
      @Describe(value = "When it was made.", example = "2026-11-22T08:00:00Z") Instant at,
      @Describe(value = "The resource.", example = "orders") @Bounds(max = "255") String object,
      @Describe(value = "Who made it; empty if CloudTrail does not say.", example = "taro")
          @Bounds(max = "64")
          String by,
      @Describe(value = "The operation.", example = "RebootDBInstance") @Bounds(max = "64")
          String field) {}
}
