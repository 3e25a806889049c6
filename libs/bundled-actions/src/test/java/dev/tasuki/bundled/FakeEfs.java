package dev.tasuki.bundled;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.sdk.Context;
import dev.tasuki.sdk.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The access points of EFS. Like EFS, it refuses a client token that it knows. */
final class FakeEfs implements Context.Aws {

  private final List<Map<String, Object>> points = new ArrayList<>();

  /** Adds an access point, and returns its id. */
  String add(Map<String, ?> fields) {
    String id = "fsap-%08x".formatted(points.size());
    Map<String, Object> point = new TreeMap<>(fields);
    point.put("accessPointId", id);
    point.put("lifeCycleState", "available");
    points.add(point);
    return id;
  }

  void keepOnlyFirst() {
    points.subList(1, points.size()).clear();
  }

  List<Json> all(String field) {
    return points.stream().map(point -> Json.of(point).get(field)).toList();
  }

  @Override
  public Json read(String service, String operation, Map<String, ?> parameters) {
    return readAll(service, operation, parameters, 100);
  }

  @Override
  public Json readAll(String service, String operation, Map<String, ?> parameters, int limit) {
    assertThat(service + ":" + operation).isEqualTo("efs:DescribeAccessPoints");
    List<Map<String, Object>> found =
        points.stream()
            .filter(point -> point.entrySet().containsAll(parameters.entrySet()))
            .toList();
    return Json.of(
        Map.of(
            "accessPoints",
            found.stream().limit(limit).toList(),
            "truncated",
            found.size() > limit));
  }

  @Override
  public Json change(String service, String operation, Map<String, ?> parameters) {
    check(service, operation, parameters);
    if (all("clientToken").contains(Json.of(parameters.get("clientToken")))) {
      throw new IllegalStateException("AccessPointAlreadyExists");
    }
    return Json.of(Map.of("accessPointId", add(parameters)));
  }

  @Override
  public void check(String service, String operation, Map<String, ?> parameters) {
    assertThat(service + ":" + operation).isEqualTo("efs:CreateAccessPoint");
    assertThat(parameters).containsKeys("clientToken", "fileSystemId");
  }

  @Override
  public String region() {
    return "ap-northeast-1";
  }

  @Override
  public Context.Aws inRegion(String region) {
    throw new UnsupportedOperationException("The fake has one region.");
  }

  @Override
  public Context.AwsCredentials credentials() {
    throw new UnsupportedOperationException("The fake needs no credentials.");
  }
}
