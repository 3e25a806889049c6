package dev.tasuki.activities.tests.layouts;

import java.util.List;

/** One value in Git. The environment is empty for a place that all of them share. */
record Slot(String environment, Place place, String workload, Setting setting) {
  static final String PROD = "prod";
  static final String STAGING = "staging";
  static final String API = "api";
  static final List<String> ENVIRONMENTS = List.of(PROD, STAGING);
  static final List<String> WORKLOADS = List.of(API, "web");

  Slot {
    environment = place.isShared() ? "" : environment;
  }

  Slot at(Place other) {
    return new Slot(PROD, other, workload, setting);
  }
}
