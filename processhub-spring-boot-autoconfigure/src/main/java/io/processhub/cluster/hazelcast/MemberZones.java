/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast;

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
 * Has Hazelcast keep the backups of a partition in other zones than its owner.
 * <p>
 * Hazelcast's own {@code ZONE_AWARE} cannot be switched on in a running cluster: members
 * with other partition groups are not let in, and a member without a zone stops all
 * migrations. So the configuration stays {@code PER_MEMBER}, and the part of the member
 * that forms the groups is replaced before it joins. Only that of the oldest member
 * counts.
 */
final class MemberZones implements MemberGroupFactory, HazelcastInstanceAware, LifecycleListener {

	private static final Log logger = LogFactory.getLog(MemberZones.class);

	static final String ZONE = "processhub.zone";

	/**
	 * What Hazelcast's discovery says if it may not ask.
	 */
	private static final String UNKNOWN = "unknown";

	/**
	 * Return the zone of a member: the one that is configured, or else the one that its
	 * discovery has found out.
	 * @return the zone, or {@code null} if it has none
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
		// One group would have no backups at all
		return (groups.size() > 1 && groups.size() < members.size()) ? groups.values()
				: new SingleMemberGroupFactory().createMemberGroups(members);
	}

	// Before the member joins
	@Override
	public void setHazelcastInstance(HazelcastInstance instance) {
		PartitionGroupConfig groups = instance.getConfig().getPartitionGroupConfig();
		if (groups.isEnabled() && groups.getGroupType() != MemberGroupType.PER_MEMBER) {
			// The application has chosen others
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

	// Only listeners are given the instance that early
	@Override
	public void stateChanged(LifecycleEvent event) {
	}

}
