package io.gavel.monitoring;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;

import java.io.File;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

/**
 * The metrics of a process. Each is a function that the scraping thread calls, so no thread that works ever calls
 * Micrometer. Names are written as Prometheus shows them, and labels as name, value, name, value.
 */
public final class Meters
{
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final List<Runnable> preparations = new ArrayList<>();

    Meters(final String process, final Monitored server)
    {
        registry.config().commonTags("process", process);
        flag("gavel_ready", "1 while the process can do its work.", server::isReady);
        server.register(this);
        registerJvm();
    }

    // Micrometer's binders for threads and collections stop the JVM at each scrape, or do work at each collection.
    private void registerJvm()
    {
        new JvmMemoryMetrics().bindTo(registry);
        new UptimeMetrics().bindTo(registry);
        new FileDescriptorMetrics().bindTo(registry);
        gauge("jvm_threads_live_threads", "Threads.", ManagementFactory.getThreadMXBean()::getThreadCount);
        counter("process_cpu_seconds_total", "CPU time of all threads.",
            () -> ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO).toMillis() / 1e3);
        for (final GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans())
        {
            final String name = collector.getName();
            counter("jvm_gc_collections_total", "Garbage collections.", collector::getCollectionCount, "gc", name);
            counter("jvm_gc_seconds_total", "Time that garbage collections took.",
                () -> collector.getCollectionTime() / 1e3, "gc", name);
        }
    }

    /** Adds a figure that goes up and down; NaN where it is not known. */
    public void gauge(final String name, final String help, final DoubleSupplier value, final String... labels)
    {
        Gauge.builder(name, value::getAsDouble).description(help).tags(labels).register(registry);
    }

    /** Adds a gauge for each value of a label, where those come and go. */
    public void gauges(
        final String name, final String help, final String label, final Supplier<Map<String, Long>> values)
    {
        final MultiGauge gauges = MultiGauge.builder(name).description(help).register(registry);
        preparations.add(() -> gauges.register(values.get().entrySet().stream()
            .map((each) -> MultiGauge.Row.of(Tags.of(label, each.getKey()), each.getValue())).toList(), true));
    }

    /** Adds a gauge that is 1 or 0. */
    public void flag(final String name, final String help, final BooleanSupplier value, final String... labels)
    {
        gauge(name, help, () -> value.getAsBoolean() ? 1 : 0, labels);
    }

    /** Adds a figure that only grows while the process lives. Its name ends with {@code _total}. */
    public void counter(final String name, final String help, final DoubleSupplier value, final String... labels)
    {
        // Micrometer holds the observed object weakly, and the function strongly.
        FunctionCounter.builder(name, this, (self) -> value.getAsDouble())
            .description(help).tags(labels).register(registry);
    }

    /** Counts what callers send by one protocol that is malformed, too long, or has a field that is not valid. */
    public void badInput(final String protocol, final DoubleSupplier count)
    {
        counter("gavel_bad_input_total", "Requests and messages refused as malformed or too long.", count,
            "protocol", protocol);
    }

    /** Adds size and free space of the disk that holds a directory. */
    public void disk(final File directory)
    {
        gauge("gavel_disk_free_bytes", "Usable space on the disk of the data directory.", directory::getUsableSpace);
        gauge("gavel_disk_size_bytes", "Size of the disk of the data directory.", directory::getTotalSpace);
    }

    /** Asks a source once for each scrape, for several meters that share its answer. */
    public <T> Supplier<T> perScrape(final Supplier<T> source)
    {
        final AtomicReference<T> value = new AtomicReference<>(source.get());
        preparations.add(() -> value.set(source.get()));
        return value::get;
    }

    /** An enum's constant as the value of a label. */
    public static String label(final Enum<?> constant)
    {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    String scrape()
    {
        preparations.forEach(Runnable::run);
        return registry.scrape();
    }
}
