package dev.tasuki.activities.aws.action;

import dev.tasuki.activities.aws.call.AwsAnswer;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Tags and filters as EC2 and RDS write them. */
public final class AwsTags {
  /** On what a step has made, so that its next attempt finds it. */
  public static final String STEP = "tasuki:step";

  private AwsTags() {}

  public static SortedMap<String, String> read(AwsAnswer resource, String path) {
    SortedMap<String, String> tags = new TreeMap<>();
    resource.items(path).forEach(tag -> tags.put(tag.text("key"), tag.text("value")));
    return tags;
  }

  public static List<Map<String, String>> written(Map<String, String> tags) {
    return new TreeMap<>(tags)
        .entrySet().stream()
            .map(tag -> Map.of("key", tag.getKey(), "value", tag.getValue()))
            .toList();
  }

  /** The parameters of a request for what has one of these values. */
  public static Map<String, Object> filter(String name, List<String> values) {
    return Map.of("filters", List.of(Map.of("name", name, "values", values)));
  }
}
