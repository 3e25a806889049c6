@NullMarked
package dev.tasuki.aws.sdk;

import org.jspecify.annotations.NullMarked;
