/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.membership;

import java.lang.reflect.Field;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

import com.hazelcast.cluster.Member;
import com.hazelcast.config.PartitionGroupConfig;
import com.hazelcast.config.PartitionGroupConfig.MemberGroupType;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceAware;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.core.LifecycleListener;
import com.hazelcast.instance.impl.HazelcastInstanceImpl;
import com.hazelcast.internal.partition.membergroup.DefaultMemberGroup;
import com.hazelcast.internal.partition.membergroup.MemberGroupFactory;
import com.hazelcast.internal.partition.membergroup.SingleMemberGroupFactory;
import com.hazelcast.spi.partitiongroup.MemberGroup;
import com.hazelcast.spi.partitiongroup.PartitionGroupMetaData;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/**
 * Makes Hazelcast place the backups of a partition in other zones than its owner.
 * <p>
 * Hazelcast's own {@code ZONE_AWARE} grouping cannot be enabled in a running cluster:
 * members with different partition group settings cannot join, and a member without a
 * zone stops all migrations. The configuration therefore stays {@code PER_MEMBER}, and
 * this class replaces the group factory of the member before it joins. Only the factory
 * of the oldest member takes effect.
 */
public final class MemberZones implements MemberGroupFactory, HazelcastInstanceAware, LifecycleListener {

	private static final Log logger = LogFactory.getLog(MemberZones.class);

	public static final String ZONE = "processhub.zone";

	/**
	 * The zone that Hazelcast's discovery reports if it lacks the permission to look it
	 * up.
	 */
	private static final String UNKNOWN = "unknown";

	/**
	 * Return the configured zone of a member, or else the zone that its discovery has
	 * reported.
	 * @return the zone, or {@code null} if the member has none
	 */
	static @Nullable String of(Member member) {
		String configured = member.getAttribute(ZONE);
		if (configured != null) {
			return configured;
		}
		String found = member.getAttribute(PartitionGroupMetaData.PARTITION_GROUP_ZONE);
		return (StringUtils.hasText(found) && !UNKNOWN.equals(found)) ? found : null;
	}

	@Override
	public Collection<MemberGroup> createMemberGroups(Collection<? extends Member> members) {
		Map<Object, MemberGroup> groups = new LinkedHashMap<>();
		for (Member member : members) {
			String zone = of(member);
			groups.computeIfAbsent((zone != null) ? zone : member, (key) -> new DefaultMemberGroup()).addMember(member);
		}
		// Group by zone only if that gives several groups. Backups are placed in another
		// group than their owner, so a single group would have no backups at all.
		return (groups.size() > 1 && groups.size() < members.size()) ? groups.values()
				: new SingleMemberGroupFactory().createMemberGroups(members);
	}

	// Hazelcast calls this method before the member joins
	@Override
	public void setHazelcastInstance(HazelcastInstance instance) {
		PartitionGroupConfig groups = instance.getConfig().getPartitionGroupConfig();
		if (groups.isEnabled() && groups.getGroupType() != MemberGroupType.PER_MEMBER) {
			// Keep the partition groups that the application has configured
			return;
		}
		try {
			Object partitions = ((HazelcastInstanceImpl) instance).node.partitionService.getPartitionStateManager();
			Field factory = partitions.getClass().getDeclaredField("memberGroupFactory");
			factory.setAccessible(true);
			factory.set(partitions, this);
		}
		catch (ReflectiveOperationException | RuntimeException | LinkageError ex) {
			logger.warn("With this version of Hazelcast, the copy of a state may be in the same zone as the state", ex);
		}
	}

	// Ignore lifecycle events. This class is registered as a listener only so that
	// Hazelcast calls setHazelcastInstance() before the member joins.
	@Override
	public void stateChanged(LifecycleEvent event) {
	}

}
