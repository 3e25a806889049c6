package dev.tasuki.activities.tests.layouts;

/**
 * Where a layout lives.
 *
 * @param address what the address of each repository begins with
 * @param namespace of Argo CD, and of production
 */
public record Site(String address, String namespace) {
  String url(String repository) {
    return address + repository + ".git";
  }
}
