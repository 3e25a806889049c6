/** What runs on the instances of a fake AWS account. */
@NullMarked
package dev.tasuki.harness.aws;

import org.jspecify.annotations.NullMarked;
