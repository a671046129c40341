clusterId: rendered
