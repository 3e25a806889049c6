/** Tests of reading YAML. */
@NullMarked
package dev.tasuki.values.yaml;

import org.jspecify.annotations.NullMarked;
