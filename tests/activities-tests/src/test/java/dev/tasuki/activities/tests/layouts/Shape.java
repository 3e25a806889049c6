package dev.tasuki.activities.tests.layouts;

import java.util.ArrayList;
import java.util.List;

/** How a team lays its repositories out. It follows from the seed, and no commit changes it. */
record Shape(long seed) {
  static final String DEPLOY = "deploy";
  static final String VALUES = "values";

  enum Tool {
    PLAIN,
    KUSTOMIZE,
    HELM
  }

  Tool tool() {
    return oneIn(8, "plain") ? Tool.PLAIN : oneIn(2, "tool") ? Tool.KUSTOMIZE : Tool.HELM;
  }

  boolean hasParent() {
    return oneIn(2, "parent");
  }

  boolean hasValuesRepository() {
    return tool() == Tool.HELM && oneIn(3, "values repository");
  }

  /** Whether a generator makes the ConfigMaps, whose names then end in a hash. */
  boolean generates() {
    return tool() == Tool.KUSTOMIZE && oneIn(2, "generator");
  }

  /** Whether the probe's path stands in the chart's template. */
  boolean hasLiteralProbe() {
    return tool() == Tool.HELM && oneIn(2, "literal");
  }

  /** The places that it has, the weakest first. */
  List<Place> places() {
    List<Place> places = new ArrayList<>(List.of(Place.BASE));
    if (tool() == Tool.PLAIN) {
      return places;
    }
    List<Place> optional =
        tool() == Tool.HELM
            ? List.of(Place.COMMON_VALUES)
            : List.of(Place.COMPONENT, Place.MERGE_PATCH, Place.JSON_PATCH);
    optional.stream().filter(place -> !oneIn(3, place.name())).forEach(places::add);
    places.add(tool() == Tool.HELM ? Place.VALUES_FILE : Place.OVERLAY);
    if (hasParent() && tool() == Tool.HELM) {
      places.add(Place.INLINE_VALUES);
    }
    // The list of a source file replaces that of the Application, so a team has only one of them.
    if (oneIn(3, "source file")) {
      places.add(Place.SOURCE_FILE);
    } else if (hasParent()) {
      places.add(Place.PARAMETERS);
    }
    return places;
  }

  /** Those at which this setting can stand. */
  List<Place> places(Setting setting) {
    return places().stream().filter(place -> holds(place, setting)).toList();
  }

  boolean oneIn(int count, String what) {
    return new YamlStyle(seed).oneIn(count, what);
  }

  private boolean holds(Place place, Setting setting) {
    if (tool() == Tool.HELM) {
      return place == Place.BASE || setting != Setting.PROBE || !hasLiteralProbe();
    }
    return switch (place) {
      case BASE -> true;
      case COMPONENT, MERGE_PATCH, JSON_PATCH ->
          setting != Setting.TARGET_PORT && setting != Setting.STORE_PORT;
      case OVERLAY -> List.of(Setting.TAG, Setting.REPLICAS, Setting.STORE_PORT).contains(setting);
      default -> setting == Setting.TAG;
    };
  }
}
