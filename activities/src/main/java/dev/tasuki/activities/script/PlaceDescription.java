package dev.tasuki.activities.script;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * A place and an identity, as approvers see them. If any part changes, they are asked again.
 *
 * @param place such as {@code web-1.example.com:22} or {@code shop/Deployment/web}; never a pod
 *     that the place has chosen itself
 * @param identity such as {@code deploy (sudo root)}, or a service account
 * @param details what else decides what the script can do, such as the image or the jump host
 */
public record PlaceDescription(String place, String identity, Map<String, String> details) {
  public PlaceDescription {
    details = Collections.unmodifiableSortedMap(new TreeMap<>(details));
  }
}
