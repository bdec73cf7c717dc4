package io.craton.hsm.ops.jmx;

import io.craton.hsm.ops.metrics.MetricGroup;
import io.craton.hsm.ops.metrics.Readings;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import javax.management.ListenerNotFoundException;
import javax.management.MBeanInfo;
import javax.management.MBeanNotificationInfo;
import javax.management.Notification;
import javax.management.NotificationBroadcasterSupport;
import javax.management.NotificationEmitter;
import javax.management.NotificationFilter;
import javax.management.NotificationListener;
import org.jspecify.annotations.Nullable;

/** The MBean {@code craton:type=Cluster}: the cluster's metrics, all operations and all notifications. Thread-safe. */
final class ClusterBean<T> extends MetricBean<T> implements NotificationEmitter {
    private final ClusterOperations operations;
    private final AtomicLong sequence = new AtomicLong();
    private final NotificationBroadcasterSupport listeners =
            new NotificationBroadcasterSupport(new MBeanNotificationInfo(
                    Notifier.types(),
                    Notification.class.getName(),
                    "An alert has started or ended, or a group has another leader. The user data names the subject."));

    ClusterBean(MetricGroup<T> group, Readings readings, ClusterOperations operations) {
        super(group, List.of(), readings);
        this.operations = operations;
    }

    void send(String type, String subject, String message, long timeMillis) {
        Notification notification =
                new Notification(type, Names.CLUSTER, sequence.incrementAndGet(), timeMillis, message);
        notification.setUserData(subject);
        listeners.sendNotification(notification);
    }

    @Override
    public MBeanInfo getMBeanInfo() {
        MBeanInfo metrics = super.getMBeanInfo();
        return new MBeanInfo(
                metrics.getClassName(),
                metrics.getDescription(),
                metrics.getAttributes(),
                null,
                operations.info(),
                getNotificationInfo());
    }

    @Override
    public MBeanNotificationInfo[] getNotificationInfo() {
        return listeners.getNotificationInfo();
    }

    @Override
    public void addNotificationListener(
            NotificationListener listener, @Nullable NotificationFilter filter, @Nullable Object handback) {
        listeners.addNotificationListener(listener, filter, handback);
    }

    @Override
    public void removeNotificationListener(NotificationListener listener) throws ListenerNotFoundException {
        listeners.removeNotificationListener(listener);
    }

    @Override
    public void removeNotificationListener(
            NotificationListener listener, @Nullable NotificationFilter filter, @Nullable Object handback)
            throws ListenerNotFoundException {
        listeners.removeNotificationListener(listener, filter, handback);
    }
}
