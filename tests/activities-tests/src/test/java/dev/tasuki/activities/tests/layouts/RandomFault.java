package dev.tasuki.activities.tests.layouts;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/**
 * The bad edit of the api in production. It changes the value that counts, adds a stronger one, or
 * removes the one that hid a bad value. An absent value is one that is not written.
 */
record RandomFault(Slot slot, Optional<String> good, Optional<String> bad, Place deciding) {
  /** Its {@code deciding} is the weakest place whose value counts before or after it. */
  static RandomFault of(Shape shape, Random random) {
    List<Setting> settings = new ArrayList<>(List.of(Setting.values()));
    settings.addAll(List.of(Setting.TAG, Setting.TAG));
    Setting setting = pick(settings, random);
    List<Place> places = shape.places(setting);
    int index = random.nextInt(places.size());
    Slot slot = new Slot(Slot.PROD, places.get(index), Slot.API, setting);
    Optional<String> good = Optional.of(setting.values(shape.seed()).get(0));
    Optional<String> bad = Optional.of(setting.values(shape.seed()).get(1));
    int kind = index == 0 ? 0 : random.nextInt(5);
    if (kind < 3) {
      return new RandomFault(slot, good, bad, slot.place());
    }
    Place below = places.get(random.nextInt(index));
    return kind == 3
        ? new RandomFault(slot, Optional.empty(), bad, below)
        : new RandomFault(slot, good, Optional.empty(), below);
  }

  static <T> T pick(List<T> choices, Random random) {
    return choices.get(random.nextInt(choices.size()));
  }

  /** Makes a draft one in which the api has the good value, and this edit brings the bad one. */
  Draft prepare(Shape shape, Draft any) {
    Draft draft = any;
    for (Place place : shape.places(slot.setting())) {
      if (place.compareTo(deciding) > 0) {
        draft = draft.with(slot.at(place), Optional.empty());
      }
    }
    String below = slot.setting().values(shape.seed()).get(bad.isEmpty() ? 1 : 0);
    return draft.with(slot.at(deciding), Optional.of(below)).with(slot, good);
  }

  /** Whether an edit of this slot could change the faulty field of production. */
  boolean dependsOn(Slot other) {
    return other.equals(slot.at(other.place())) && other.place().compareTo(deciding) >= 0;
  }
}
