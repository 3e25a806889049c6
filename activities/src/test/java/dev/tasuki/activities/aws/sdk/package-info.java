@NullMarked
package dev.tasuki.activities.aws.sdk;

import org.jspecify.annotations.NullMarked;
